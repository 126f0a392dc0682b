<script lang="ts">
import { scaleLog } from 'd3-scale';
import { formatCount, formatInteger } from '#core/format.ts';
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import { interpolatePercent } from '#drawing/scale.ts';
import { getStage } from '#player/stage-context.ts';
import {
  getMeasurement,
  type raceEngine,
  SCHEDULERS,
  type SchedulerName,
} from '../engine/race/engine.ts';

/** One bar for each of four schedulers, which grows until the first decision. */
const stage = getStage<typeof raceEngine>();
const { frame } = $derived(stage);

const LANE_TEXTS: Readonly<Record<SchedulerName, readonly [name: string, rule: string]>> = {
  oldest: ['Oldest first', 'Each process in turn receives its oldest message.'],
  random: ['Random', 'Random order. This is the median of 1,000 runs.'],
  deadlines: ['Adversary, synchronous', 'Worst order, but timeouts exceed every delay.'],
  adversary: ['Adversary, asynchronous', 'Worst order, and timeouts can fire at any time.'],
};
/** CSS pixels. */
const LANE_HEIGHT = 72;
const BAR_TOP = 38;
const BAR_HEIGHT = 26;
const BOTTOM = SCHEDULERS.length * LANE_HEIGHT - 8;
/** Number of steps from which a bar is long enough to hold its label. */
const MIN_STEPS_FOR_INNER_LABEL = 1_000;
const TICKS = [10, 100, 1_000, 10_000];
const x = scaleLog([1, 10_000], [0, 1]).clamp(true).interpolate(interpolatePercent);
const lanes = $derived(
  SCHEDULERS.map((scheduler) => ({ scheduler, ...getMeasurement(frame.state, scheduler) })),
);

describePicture(() => ({
  Schedulers: [
    ['Scheduler', 'Result', 'Steps', 'Longest delay, in steps'],
    ...lanes.map(({ scheduler, steps, value, wait }) => [
      LANE_TEXTS[scheduler][0],
      value === null ? 'undecided' : `decided ${value}`,
      steps,
      wait,
    ]),
  ],
}));
</script>

<Stage height={BOTTOM + 42}>
  {#snippet picture()}
    {#each lanes as { scheduler, steps, value, wait }, i (scheduler)}
      {const [name, rule] = $derived(LANE_TEXTS[scheduler])}
      {const isInside = $derived(steps >= MIN_STEPS_FOR_INNER_LABEL)}
      <svg y={i * LANE_HEIGHT} overflow="visible" data-scheduler={scheduler} data-part={scheduler}>
        <text class="lane" y="14">{name}</text>
        <text class="small" y="31">{rule}</text>
        <text class="small" x="100%" y="14" text-anchor="end">
          longest delay: {formatCount(wait, 'step')}
        </text>
        <rect class="track" y={BAR_TOP} width="100%" height={BAR_HEIGHT} rx="3" />
        {#each TICKS.slice(0, -1).map(x) as at (at)}
          <line class="rule" x1={at} x2={at} y1={BAR_TOP} y2={BAR_TOP + BAR_HEIGHT} />
        {/each}
        <rect
          class={['bar', { decided: value !== null }]}
          data-shared-id="bar {scheduler}"
          y={BAR_TOP}
          width={x(Math.max(1, steps))}
          height={BAR_HEIGHT}
          rx="3"
        />
        <text
          class={['result', { inside: isInside }]}
          data-shared-id="result {scheduler}"
          x={x(Math.max(1, steps))}
          dx={isInside ? -8 : 8}
          y={BAR_TOP + 18}
        >
          {value === null ? 'undecided' : `decided ${value}`} at step {formatInteger(steps)}
        </text>
      </svg>
    {/each}
    <Axis scale={x} y={BOTTOM} ticks={TICKS} format={formatInteger} />
    <text class="small" x="50%" y={BOTTOM + 38} text-anchor="middle">
      steps until the first decision (logarithmic scale)
    </text>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['calm', 'no process has decided'],
        ['fresh', 'a process has decided'],
      ]}
    />
  {/snippet}
</Stage>

<style>
.track {
  fill: var(--card);
}
.bar {
  fill: var(--calm);
}
.decided {
  fill: var(--fresh);
}
/* The halo masks the grid lines behind the text. */
.result {
  font-size: 14px;
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--card);
  stroke-width: 5;
}
.result.inside {
  fill: var(--on-calm);
  stroke: none;
  text-anchor: end;
}
</style>
