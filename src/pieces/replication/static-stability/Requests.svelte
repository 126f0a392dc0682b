<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import {
  countFailed,
  formatCount,
  REQUESTS_PER_STEP,
  STEP_COUNT,
  STEP_SECONDS,
  type StabilityState,
} from './engine.ts';

/** A bar for the requests of each step, divided into those that succeeded and those that failed. */
const { system }: { system: StabilityState } = $props();

const TOP = 257;
const HEIGHT = 40;
const BASE = TOP + HEIGHT;
const WIDTH = toPercent(1 / STEP_COUNT - 0.01);

describePicture(() => ({
  [`Failures among ${formatCount(REQUESTS_PER_STEP)} requests`]: system.intervals.map(
    ({ failed }, step) => `up to ${(step + 1) * STEP_SECONDS} s: ${formatCount(failed)}`,
  ),
}));
</script>

<text class="label" y="248">{formatCount(REQUESTS_PER_STEP)} requests per {STEP_SECONDS} s</text>
<text class="lane" x="100%" y="248" text-anchor="end">
  {formatCount(countFailed(system))} failed
</text>
{#each { length: STEP_COUNT }, step (step)}
  {const interval = $derived(system.intervals[step])}
  <svg x={toPercent(step / STEP_COUNT + 0.005)} width={WIDTH} overflow="visible">
    <rect class={interval ? 'served' : 'future'} y={TOP} width="100%" height={HEIGHT} />
    {#if interval}
      {const height = $derived((HEIGHT * interval.failed) / REQUESTS_PER_STEP)}
      <rect class="failed" y={BASE - height} width="100%" {height} />
      <g class={['count', { all: interval.failed === REQUESTS_PER_STEP }]}>
        <text class="number" x="50%" y={TOP + 16}>{formatCount(interval.failed)}</text>
        <text x="50%" y={TOP + 31}>failed</text>
      </g>
      {#if !interval.isRegistryUp}<rect class="outage" y={BASE + 3} width="100%" height="4" />{/if}
    {/if}
    <text class="small" x="100%" y={BASE + 21} text-anchor="end">
      {(step + 1) * STEP_SECONDS} s
    </text>
  </svg>
{/each}

<style>
.future {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 3;
}
.served {
  fill: var(--fresh);
}
.failed {
  fill: var(--danger);
}
.outage {
  fill: var(--ink);
}
.count text {
  fill: var(--on-fresh);
  font-size: 13px;
  text-anchor: middle;
}
.count .number {
  font-size: 15px;
  font-weight: 700;
}
.count.all text {
  fill: var(--on-danger);
}
</style>
