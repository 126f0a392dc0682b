<script lang="ts">
import Axis from '#drawing/Axis.svelte';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import Stage from '#drawing/Stage.svelte';
import { createXScale } from '#drawing/scale.ts';
import { interpolate } from '#player/motion/interpolation.svelte.ts';
import type { StageProps } from '#player/stage.ts';
import Moves from '../../kit/Moves.svelte';
import { formatMs, type LoadTestState, type loadTestEngine, STOP_AT } from './piece.ts';

/** Response time by time of sending, around the stop, for the callers and for the load test. */
const { frame, scenario, controller }: StageProps<typeof loadTestEngine> = $props();
const { stopMs, phase, callers, tool } = $derived(frame.state);
/** Columns in all, before the stop, and during it. */
const COLUMNS = { all: 60, before: 10, stop: 20 };
const END_COLUMNS = {
  before: COLUMNS.before,
  stopped: COLUMNS.before + COLUMNS.stop,
  resumed: COLUMNS.all,
  reported: COLUMNS.all,
};
const LANE = { pitch: 108, base: 96, height: 72, minHeight: 3 };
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
const guesses = ([10, 700, 1000] as const).map(
  (p99) => [{ type: 'guess', p99 }, formatMs(p99)] as const,
);
const lanes = $derived([
  { name: '500 callers a second', p99: callers.p99, columns: getColumns(callers) },
  { name: 'Load test, 10 connections', p99: tool.p99, columns: getColumns(tool) },
]);
</script>

<Stage height={232} isPanelBrief>
  {#snippet picture()}
    {#each lanes as { name, p99, columns }, lane (name)}
      <g transform="translate(0 {lane * LANE.pitch})">
        <text class="label" y="15">{name}</text>
        {#if phase === 'reported'}<text class="strong" x="100%" y="15" text-anchor="end">
            p99: {formatMs(p99)}
          </text>{/if}
        <rect
          class="well"
          x={scale(0)}
          y={LANE.base - LANE.height}
          width={toPercent(COLUMNS.stop / COLUMNS.all)}
          height={LANE.height}
        />
        <line class="rule" x2="100%" y1={LANE.base} y2={LANE.base} />
        {#each columns.slice(0, getEndColumn()) as latency, column (column)}
          {@const height = latency && Math.max(LANE.minHeight, (LANE.height * latency) / stopMs)}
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
    <text class="label soft" x={scale(stopMs / 2)} y={LANE.pitch + 66} text-anchor="middle">
      {phase === 'before' ? 'the stop' : 'no calls'}
    </text>
    <Axis
      {scale}
      y={LANE.pitch + LANE.base}
      ticks={[0, stopMs, 2 * stopMs]}
      format={(ms) => `${ms / 1000} s`}
    />
  {/snippet}
  {#snippet panel()}
    <strong>Guess the load test’s p99</strong>
    <Moves {frame} {scenario} {controller} actions={guesses} />
    <p>Ten workers, and one minute of calls. The picture shows the seconds around the stop.</p>
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={[
        ['fresh', 'normal call'],
        ['danger', 'slow call; the height is its wait'],
      ]}
    />
  {/snippet}
</Stage>
