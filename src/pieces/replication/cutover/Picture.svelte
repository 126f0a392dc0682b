<script lang="ts">
import DataArrow from '#drawing/DataArrow.svelte';
import DataCell from '#drawing/DataCell.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Switch from '#drawing/Switch.svelte';
import { getStage } from '#player/stage-context.ts';
import Moves from '../../kit/Moves.svelte';
import {
  type CutoverConfig,
  countLost,
  type cutoverEngine,
  formatSeconds,
  getLag,
} from './engine.ts';

/** The proxy with its queue, above the two databases with their writes in numbered batches. */
const stage = getStage<typeof cutoverEngine>();
const { frame, previous, controller } = $derived(stage);
const now = $derived(frame.state);
const lost = $derived(countLost(now));
const pauseStatus = $derived.by(() => {
  if (now.pausedSeconds === 0) return now.isPaused ? 'paused' : 'not paused';
  return `${now.isPaused ? 'paused for' : 'pause took'} ${formatSeconds(now.pausedSeconds)}`;
});

const BATCH_SIZE = 50;
const COLUMNS = 5;
const PITCH = 0.078;
const DATABASES = [
  { name: 'Old database', left: 0.003, field: 'committed' },
  { name: 'New database', left: 0.615, field: 'applied' },
] as const;
const ACTIONS = [
  [{ type: 'wait' }, 'Let time pass'],
  [{ type: 'pause' }, 'Pause writes'],
  [{ type: 'switch' }, 'Switch proxy'],
  [{ type: 'resume' }, 'Resume writes'],
] as const;
const PROCEDURES = [
  [true, 'pause first'],
  [false, 'switch at once'],
] as const;
const STARTS = ([0, 1, 2] as const).map((seconds) => [seconds, `${seconds} s`] as const);

function getTone(field: 'committed' | 'applied', batch: number) {
  const first = batch * BATCH_SIZE;
  if (first >= now[field]) return first < now.committed && lost > 0 ? 'lost' : 'empty';
  return first >= previous.state[field] ? 'active' : 'data';
}

const configure = (change: Partial<CutoverConfig>) =>
  controller?.configure?.({ ...now.config, ...change }, { pace: 'through' });

describePicture(() => ({
  Time: formatSeconds(now.seconds),
  Proxy: `routes to the ${now.isSwitched ? 'new' : 'old'} database; ${pauseStatus}; ${now.queued} writes queued`,
  'Old database': `${now.committed} writes`,
  'New database': `${now.applied} writes replicated, ${now.direct} direct from clients`,
  [now.isSwitched ? 'Writes lost' : 'Replication lag, in writes']: getLag(now),
}));
</script>

<Stage height={316} panelWidth={350} isPanelBrief>
  {#snippet picture()}
    <text class="lane" y="16">Clients</text>
    <DataArrow from={0.003} to={0.42} y={48} label="100 writes/s" />
    {#each DATABASES as { name, left, field }, side (name)}
      {@const centre = toPercent(left + (COLUMNS * PITCH) / 2)}
      {@const isChosen = now.isSwitched === (side === 1)}
      <line
        class="route"
        class:chosen={isChosen}
        class:paused={now.isPaused}
        x1="50%"
        y1="62"
        x2={centre}
        y2="94"
      />
      <SharedElement {name} x={centre} y={108}>
        <Machine width={30} isHeadOnly />
        <text class="lane" y="34" text-anchor="middle">{name}</text>
      </SharedElement>
      {#each { length: COLUMNS * 4 }, batch (batch)}
        {@const tone = getTone(field, batch)}
        {#if batch * BATCH_SIZE < now.committed}
          <DataCell
            name="{name} {batch}"
            left={left + (batch % COLUMNS) * PITCH}
            width={PITCH - 0.008}
            y={152 + Math.floor(batch / COLUMNS) * 30}
            height={26}
            {tone}
            text={tone === 'lost' ? '✕' : tone === 'empty' ? '' : batch + 1}
          />
        {/if}
      {/each}
    {/each}
    <text class="lane" x="50%" y="16" text-anchor="middle">Proxy</text>
    <SharedElement name="proxy" x="50%" y={44}><Machine width={36} isHeadOnly /></SharedElement>
    <DataCell
      name="queue"
      left={0.615}
      width={0.382}
      y={14}
      height={46}
      tone={now.isPaused ? 'active' : 'empty'}
      heading={pauseStatus}
      text="{now.queued} queued"
    />
    {#if !now.isSwitched}
      <DataArrow from={0.41} to={0.59} y={162} label="replication" />
      <text class="small rate" x="50%" y="180" text-anchor="middle">300 writes/s</text>
    {/if}
    <text class="label" x="50%" y="208" text-anchor="middle">
      {now.isSwitched ? 'lost' : 'lag'}
    </text>
    <text class="strong" class:wrong={lost > 0} x="50%" y="228" text-anchor="middle">
      {getLag(now)}
    </text>
    <text class="label" x="50%" y="246" text-anchor="middle">writes</text>
    <text class="label" y="289">One cell is {BATCH_SIZE} writes.</text>
    <text class="lane" y="311">Time: {formatSeconds(now.seconds)}</text>
    <DataCell
      name="direct"
      left={0.615}
      width={0.382}
      y={273}
      height={42}
      tone={now.direct > previous.state.direct ? 'active' : now.direct > 0 ? 'data' : 'empty'}
      heading="direct from clients"
      text={now.direct > 0 ? `${now.direct} writes` : 'none yet'}
    />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={4} />
    <div class="by-hand">
      <Switch
        label="Procedure"
        options={PROCEDURES}
        value={now.config.pausesFirst}
        onchange={(pausesFirst) => configure({ pausesFirst })}
      />
      <Switch
        label="Start cutover at time"
        options={STARTS}
        value={now.config.startsAt}
        onchange={(startsAt) => configure({ startsAt })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', `${BATCH_SIZE} stored writes`],
        ['active', 'this step'],
        ['danger', 'lost'],
        ['accent', 'route of writes'],
      ]}
      outlines={[['dashed', 'not yet replicated']]}
    />
  {/snippet}
</Stage>

<style>
div {
  display: grid;
  gap: 4px;
  margin-top: 4px;
}
.route {
  stroke: var(--rule);
}
.chosen {
  stroke: var(--accent);
  stroke-width: 4;
}
.chosen.paused {
  stroke-dasharray: 4 6;
}
@container (max-width: 349px) {
  text.small.rate {
    font-size: 12px;
    letter-spacing: -0.4px;
  }
}
</style>
