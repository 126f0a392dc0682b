<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { toPercentScale } from '#drawing/scale.ts';
import { formatMs, RUN_MS } from '../model.ts';
import { BAR_COUNT, formatLatency, type StatisticsState } from './engine.ts';
import { BASE, getHeight, listBars, listMarks, scale } from './layout.ts';

/** All open-loop requests as 100 bars, above those of a steady server with the same mean. */
const { now }: { now: StatisticsState } = $props();
const { values, isSorted } = $derived(now);

const [plotLeft, plotRight] = scale.range() as [number, number];
const BAR_WIDTH = toPercent((0.75 * (plotRight - plotLeft)) / BAR_COUNT);
const getX = (column: number) => toPercent(scale(column));
const bars = $derived(listBars(now));
const marks = $derived(listMarks(now));
const steadyHeight = $derived(getHeight(values.mean));

describePicture(() => ({
  'Order of the bars': isSorted ? 'by latency' : 'by time of sending',
  'Server with a stall': `${formatMs(values.median)}, except ${bars
    .filter(({ latency }) => latency > values.median)
    .map(({ column, latency }) => `${formatMs(latency)} in bar ${column + 1}`)
    .join(', ')}`,
  'Steady server': `${formatLatency(values.mean)} in all ${BAR_COUNT} bars`,
}));
</script>

<text class="name" y="15">
  Server with a stall<tspan class="small" font-weight="400">{' '}log scale</tspan>
</text>
{#each [10, 100, 1000] as ms (ms)}
  {const y = $derived(BASE.stalling - getHeight(ms))}
  <line class="rule" x2="100%" y1={y} y2={y} />
  <text class="small" y={y - 4}>{formatMs(ms)}</text>
{/each}
{#each bars as { rank, column, latency } (rank)}
  <rect
    data-shared-id="bar {rank}"
    fill={latency > values.median ? 'var(--danger)' : 'var(--fresh)'}
    x={getX(column)}
    y={BASE.stalling - getHeight(latency)}
    width={BAR_WIDTH}
    height={getHeight(latency)}
  />
{/each}

<text class="name" y={BASE.steady - steadyHeight - 12}>
  Steady server: every request takes {formatLatency(values.mean)}
</text>
{#each { length: BAR_COUNT }, column (column)}
  <rect
    fill="var(--fresh)"
    x={getX(column)}
    y={BASE.steady - steadyHeight}
    width={BAR_WIDTH}
    height={steadyHeight}
  />
{/each}

{#each marks as { name, text, column, y, textColumn, textY, isNew } (name)}
  {#if column === null}
    {#each [y, BASE.steady - steadyHeight] as height (height)}
      <line class="mean" x2="100%" y1={height} y2={height} />
    {/each}
  {:else}
    <circle class={{ new: isNew }} cx={getX(column)} cy={y} r="4.5" />
  {/if}
  <text class="mark" x={getX(textColumn)} y={textY}>{text}</text>
{/each}
<Axis
  scale={toPercentScale(scale)}
  y={BASE.steady}
  ticks={[25, 50, 75]}
  format={(column) => (isSorted ? `${column}%` : `${(column * RUN_MS) / BAR_COUNT / 1000} s`)}
  title={isSorted ? 'Requests, from fastest to slowest' : 'Time of sending'}
/>

<style>
.name {
  font-size: 14px;
  font-weight: 700;
}
.mark {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: end;
}
circle {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
.new {
  fill: var(--active);
}
.mean {
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
}
</style>
