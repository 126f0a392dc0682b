<script lang="ts">
import StateTable from '#drawing/controls/StateTable.svelte';
import Switch from '#drawing/controls/Switch.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import Machine from '#drawing/Machine.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import {
  type DetectorConfig,
  type DetectorState,
  type detectorEngine,
  getDetectionTime,
  getLastHeartbeat,
  isPaused,
  PAUSE_S,
  TIMEOUTS_S,
} from './engine.ts';
import Timer from './Timer.svelte';

/** The real state of the server beside the registry's opinion, and the registry's timer. */
const stage = getStage<typeof detectorEngine>();
const { frame, previous, frames, controller } = $derived(stage);
const detector = $derived(frame.state);
const { config, now, timeout, isRemoved, crashedAt } = $derived(detector);
const hasCrashed = $derived(crashedAt !== null);
const status = $derived.by(() => {
  if (hasCrashed) return 'crashed';
  if (isPaused(detector)) return `paused for ${PAUSE_S} s`;
  return isRemoved ? 'alive, but slow' : 'alive';
});

const TIMEOUTS = TIMEOUTS_S.map((seconds) => [seconds, `${seconds} s`] as const);
const REACTIONS = [
  [false, 'keep timeout'],
  [true, 'double it'],
] as const;
const ACTIONS = [
  [{ type: 'pause' }, `Pause server for\u00a0${PAUSE_S}\u00a0s`],
  [{ type: 'crash' }, 'Crash server'],
] as const;

function listRows(state: DetectorState): readonly (readonly [string, string])[] {
  const seconds = getDetectionTime(state);
  return [
    ['False removals', `${state.falseRemovals}`],
    ['Crash detected after', seconds === null ? '–' : `${seconds} s`],
  ];
}

const configure = (change: Partial<DetectorConfig>) =>
  controller?.configure?.({ ...config, ...change });

describePicture(() => ({
  Server: status,
  Registry: `${isRemoved ? 'has removed' : 'lists'} the server`,
  Timer: `${now - getLastHeartbeat(detector)} s of ${timeout} s since the last heartbeat`,
  Time: `${now} s`,
}));
</script>

<Stage height={280} isPanelBrief>
  {#snippet picture()}
    <rect class={['card', { paused: isPaused(detector) }]} width="36%" height="70" rx="5" />
    <g transform="translate(21 21)"><Machine width={26} isHeadOnly isSilent={hasCrashed} /></g>
    <text class="lane" x="42" y="27">Server</text>
    <text class="label" x="8" y="58">
      {status}
    </text>
    <line class="wire" x1="37%" x2="43%" y1="35" y2="35" />
    <svg x="44%" width="56%" overflow="visible">
      <rect class={['card', { wrong: isRemoved !== hasCrashed }]} width="100%" height="70" rx="5" />
      <g transform="translate(21 21)"><Machine width={26} isHeadOnly /></g>
      <text class="lane" x="42" y="19">Registry</text>
      <text class="small" x="42" y="35">
        timer: {now - getLastHeartbeat(detector)} s of {timeout} s
      </text>
      <text class={['label', { wrong: isRemoved !== hasCrashed }]} x="8" y="58">
        {isRemoved ? 'removed' : 'lists'} a {hasCrashed ? 'crashed' : 'live'} server
      </text>
    </svg>
    <Timer {detector} final={frames.at(-1)!.state} />
  {/snippet}
  {#snippet panel()}
    <Moves actions={ACTIONS} columns={2} />
    <div class="by-hand">
      <Switch
        label="Initial timeout"
        options={TIMEOUTS}
        value={config.timeout}
        onchange={(timeout) => configure({ timeout })}
      />
      <Switch
        label="After a false removal"
        options={REACTIONS}
        value={config.doubles}
        onchange={(doubles) => configure({ doubles })}
      />
    </div>
    <StateTable rows={listRows(detector)} previous={listRows(previous.state)} />
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'timer'],
        ['danger', 'false removal'],
      ]}
    >
      <LegendItem meaning="heartbeat" width={10}><circle r="3" fill="var(--ink)" /></LegendItem>
      <LegendItem meaning="crash detected" width={14}>
        <circle r="6" fill="var(--fresh)" stroke="var(--ink)" />
      </LegendItem>
    </Legend>
  {/snippet}
</Stage>

<style>
.card {
  fill: var(--card);
}
.card.paused {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2;
}
.card.wrong {
  stroke: var(--danger);
  stroke-width: 2;
}
div {
  display: grid;
  gap: 2px;
  margin-top: 6px;
}
@container (max-width: 349px) {
  text.label {
    font-size: 12px;
    letter-spacing: -0.03em;
  }
}
</style>
