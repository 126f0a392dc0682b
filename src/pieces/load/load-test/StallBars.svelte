<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import { formatMs, STOP_AT } from './model.ts';
import type { LoadTestState } from './piece.ts';

/** Response time by time of sending, around the stall, for open-loop and closed-loop load. */
const { now }: { now: LoadTestState } = $props();
const { stopMs, phase, callers, tool } = $derived(now);
/** Columns in all, before the stall, and during it. */
const COLUMNS = { all: 60, before: 10, stop: 20 };
const END_COLUMNS = {
  before: COLUMNS.before,
  stopped: COLUMNS.before + COLUMNS.stop,
  resumed: COLUMNS.all,
  reported: COLUMNS.all,
};
const LANE = { pitch: 120, base: 110, height: 84, minHeight: 3 };
const getEndColumn = interpolate(() => END_COLUMNS[phase]);
const columnMs = $derived(stopMs / COLUMNS.stop);
const scale = $derived(
  createXScale(-COLUMNS.before * columnMs, (COLUMNS.all - COLUMNS.before) * columnMs),
);

/** Returns the longest response time of each column; 0 if no call was sent in it. */
function getColumns({ calls }: LoadTestState['tool']): readonly number[] {
  const columns: number[] = Array(COLUMNS.all).fill(0);
  for (const { sentAt, latency } of calls) {
    const column = COLUMNS.before + Math.floor((sentAt - STOP_AT) / columnMs);
    if (latency > (columns[column] ?? latency)) columns[column] = latency;
  }
  return columns;
}
const lanes = $derived([
  { name: 'Open-loop clients: 500 requests per second', columns: getColumns(callers) },
  { name: 'Closed-loop test: 10 connections', columns: getColumns(tool) },
]);

describePicture(() => ({
  'Latency of requests around the stall': [
    ['Load', 'Sent before it', 'Sent during it', 'Sent after it'],
    ...lanes.map(({ name, columns }) => {
      const formatRange = (from: number, to: number) => {
        if (to > END_COLUMNS[phase]) return 'not yet';
        const latencies = columns.slice(from, to).filter(Boolean);
        return latencies.length > 0 ? `up to ${formatMs(Math.max(...latencies))}` : 'none sent';
      };
      const { before, stopped, resumed } = END_COLUMNS;
      return [
        name,
        formatRange(0, before),
        formatRange(before, stopped),
        formatRange(stopped, resumed),
      ];
    }),
  ],
}));
</script>

{#each lanes as { name, columns }, lane (name)}
  <g transform="translate(0 {lane * LANE.pitch})">
    <text class="name" y="15">{name}</text>
    <rect
      class="well"
      x={scale(0)}
      y={LANE.base - LANE.height}
      width={toPercent(COLUMNS.stop / COLUMNS.all)}
      height={LANE.height}
    />
    {#each [0, 0.5, 1] as share (share)}
      {const y = $derived(LANE.base - share * LANE.height)}
      <line class="rule" x2="100%" y1={y} y2={y} />
      {#if share > 0}<text class="small" y={y + 14}>{(share * stopMs) / 1000} s</text>{/if}
    {/each}
    {#each columns.slice(0, getEndColumn()) as latency, column (column)}
      {const height = $derived(
        latency && Math.max(LANE.minHeight, (LANE.height * latency) / stopMs),
      )}
      <rect
        fill={latency > columns[0]! ? 'var(--danger)' : 'var(--fresh)'}
        x={toPercent(column / COLUMNS.all)}
        y={LANE.base - height}
        width={toPercent(0.75 / COLUMNS.all)}
        {height}
      />
    {/each}
  </g>
{/each}
<text class="label soft" x={scale(stopMs / 2)} y={LANE.pitch + 94} text-anchor="middle">
  {phase === 'before' ? 'stall' : 'none sent'}
</text>
<text class="small" x="50%" y="268" text-anchor="middle">
  Time of sending, from the start of the stall
</text>
<Axis
  {scale}
  y={LANE.pitch + LANE.base}
  ticks={[0, stopMs, 2 * stopMs]}
  format={(ms) => `${ms / 1000} s`}
/>

<style>
.name {
  font-size: 14px;
  font-weight: 700;
}
</style>
