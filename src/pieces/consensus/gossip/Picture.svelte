<script lang="ts">
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { type gossipEngine, isPushing, LOSS_PERCENTS } from './piece.ts';
import Rounds from './Rounds.svelte';
import Runs from './Runs.svelte';

/** The nodes with the last round's messages above a bar for each round, or the compared runs. */
const stage = getStage<typeof gossipEngine>();
const { frame, previous, scenario, controller } = $derived(stage);
const { config, redundantPushes, calls, history, residue } = $derived(frame.state);
const action = $derived(frame.action);
const comparedRound = $derived(action && 'round' in action ? action.round : undefined);
/** The comparison of runs has neither settings nor moves. */
const isSingleRun = $derived(scenario.configSchema !== undefined);

const COLUMNS = 10;
const getX = (machine: number) => toPercent(((machine % COLUMNS) + 0.5) / COLUMNS);
const getY = (machine: number) => 22 + 45 * Math.floor(machine / COLUMNS);
/** Messages of the last round, each in the direction in which the update travels or would travel. */
const messages = $derived.by(() => {
  const before = previous.state.redundantPushes;
  return calls.map(({ from, to, outcome }) =>
    before[from] === null
      ? { source: to, target: from, outcome }
      : { source: from, target: to, outcome },
  );
});
const actions = [
  [{ type: 'push' }, 'Push'],
  [{ type: 'pull' }, 'Pull'],
  [{ type: 'both' }, 'Push-pull'],
] as const;

describePicture(() =>
  comparedRound
    ? {}
    : {
        'Nodes with the update': `${history.at(-1)} of ${config.machines}`,
        'Nodes that push missed': residue.length > 0 && residue.length,
        'Updates delivered in this round': `${calls.filter(({ outcome }) => outcome === 'news').length}, by ${calls.length} messages`,
        'Nodes with the update, round by round': history.join(', '),
      },
);
</script>

{#snippet bubble()}
  <path
    class="bubble"
    d="M5-22h7a3 3 0 0 1 3 3v5a3 3 0 0 1-3 3h-3l-5 4v-4a3 3 0 0 1-2-3v-5a3 3 0 0 1 3-3z"
  />
{/snippet}

<Stage height={290} isPanelBrief>
  {#snippet picture()}
    {#if comparedRound}
      <Runs {config} round={comparedRound} />
    {:else}
      <marker
        id="gossip-arrow"
        viewBox="0 -4 8 8"
        refX="19"
        markerWidth="11"
        markerHeight="11"
        markerUnits="userSpaceOnUse"
        orient="auto"
      >
        <path d="M0-4L8 0 0 4z" />
      </marker>
      {#each messages as { source, target, outcome }, i (i)}
        <line
          class={outcome}
          x1={getX(source)}
          y1={getY(source)}
          x2={getX(target)}
          y2={getY(target)}
          marker-end={outcome === 'news' ? 'url(#gossip-arrow)' : undefined}
        />
      {/each}
      {#each redundantPushes as redundant, machine (machine)}
        <SharedElement name="machine {machine}" x={getX(machine)} y={getY(machine)}>
          {#if residue.includes(machine)}<rect
              class="residue"
              x="-16"
              y="-14"
              width="32"
              height="33"
              rx="5"
            />{/if}
          <g class={{ asleep: redundant === null }}>
            <Machine width={26} isHeadOnly isSilent={redundant === null} />
          </g>
          {#if action?.type !== 'pull' && isPushing(config, redundant)}{@render bubble()}{/if}
        </SharedElement>
      {/each}
      <text class="lane" y="200">{history.at(-1)} of {config.machines} nodes updated</text>
      {#if residue.length > 0}
        <text class="lane missed" x="100%" y="200" text-anchor="end">
          Push missed {residue.length}
        </text>
      {/if}
      <Rounds gossip={frame.state} />
    {/if}
  {/snippet}
  {#snippet panel()}
    <Moves {actions} isDisabled={!isSingleRun} />
    <div class="by-hand" style:visibility={isSingleRun ? undefined : 'hidden'}>
      <Switch
        label="Message loss"
        options={LOSS_PERCENTS.map((each) => [each, `${each}%`] as const)}
        value={config.lossPercent}
        disabled={!isSingleRun}
        onchange={(lossPercent) => controller?.configure?.({ ...config, lossPercent })}
      />
    </div>
  {/snippet}
  {#snippet legend()}
    {#if comparedRound}
      <Legend
        colours={[
          ['accent', `one run: nodes with the update, of ${config.machines}`],
          ['fresh', 'complete: all nodes have it'],
          ['active', 'average'],
        ]}
      />
    {:else}
      <Legend>
        <LegendItem meaning="has the update"><Machine width={15} isHeadOnly /></LegendItem>
        <LegendItem meaning="no update">
          <g class="asleep"><Machine width={15} isHeadOnly isSilent /></g>
        </LegendItem>
        <LegendItem meaning="update delivered">
          <path class="news" fill="none" d="M-9 0H8m-5-4l5 4-5 4" />
        </LegendItem>
        <LegendItem meaning="no effect"><line x1="-9" x2="9" /></LegendItem>
        <LegendItem meaning="lost message"><line class="lost" x1="-9" x2="9" /></LegendItem>
        <LegendItem meaning="still pushing">
          <g transform="translate(-8 15)">{@render bubble()}</g>
        </LegendItem>
      </Legend>
    {/if}
  {/snippet}
</Stage>

<style>
div {
  margin-top: 8px;
}
line {
  stroke: var(--rule);
  stroke-width: 1.2;
}
.news {
  stroke: var(--active-line);
  stroke-width: 2.5;
}
.lost {
  stroke: var(--danger);
  stroke-dasharray: 2 5;
}
.asleep {
  --tile: var(--edge);
}
.bubble {
  fill: var(--active);
  stroke: var(--active-line);
}
.residue {
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2;
}
.missed {
  fill: var(--danger-ink);
}
marker {
  fill: var(--active-line);
}
</style>
