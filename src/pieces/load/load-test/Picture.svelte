<script lang="ts">
import { formatInteger } from '#core/format.ts';
import StateTable from '#drawing/controls/StateTable.svelte';
import Legend from '#drawing/Legend.svelte';
import Stage from '#drawing/Stage.svelte';
import Moves from '#player/controls/Moves.svelte';
import { getStage } from '#player/stage-context.ts';
import { formatMs, type Measurement } from './model.ts';
import type { LoadTestState, loadTestEngine } from './piece.ts';
import StallBars from './StallBars.svelte';
import {
  BAR_COUNT,
  formatLatency,
  STATISTICS,
  type StatisticsState,
  type statisticsEngine,
} from './statistics/engine.ts';
import SortedBars from './statistics/SortedBars.svelte';

/** Two lanes of latencies as bars, and their statistics. */
const stage = getStage<typeof loadTestEngine | typeof statisticsEngine>();
const { frame, previous } = $derived(stage);
const now = $derived(frame.state);

/** Lists the results of the whole minute, which are hidden until the test ends. */
function listResults({ phase, callers, tool }: LoadTestState) {
  const measure = (name: string, format: (load: Measurement) => string) =>
    [name, ...[callers, tool].map((load) => (phase === 'reported' ? format(load) : '?'))] as const;
  return [
    measure('Requests', ({ calls }) => formatInteger(calls.length)),
    measure('Delayed', ({ slowCount }) => formatInteger(slowCount)),
    measure('p99 latency', ({ p99 }) => formatMs(p99)),
    measure('Maximum', ({ calls }) =>
      formatMs(calls.reduce((max, { latency }) => Math.max(max, latency), 0)),
    ),
  ];
}

/** Every statistic of the steady server equals its one latency, which is the other's mean. */
const listStatistics = ({ values, markedCount }: StatisticsState) =>
  STATISTICS.map((name, i) => {
    const latencies = [values[name], values.mean];
    return [name, ...latencies.map((ms) => (i < markedCount ? formatLatency(ms) : '?'))] as const;
  });

const guesses = ([10, 700, 1000] as const).map(
  (p99) => [{ type: 'guess', p99 }, formatMs(p99)] as const,
);
</script>

<Stage height={'values' in now ? 324 : 272} isPanelBrief={!('values' in now)}>
  {#snippet picture()}
    {#if 'values' in now}<SortedBars {now} />{:else}<StallBars {now} />{/if}
  {/snippet}
  {#snippet panel()}
    {#if 'values' in now}
      <StateTable
        columns={['With a stall', 'Steady']}
        rows={listStatistics(now)}
        previous={listStatistics('values' in previous.state ? previous.state : now)}
        isOnSlide={false}
      />
    {:else}
      <strong>Predict the closed-loop p99</strong>
      <Moves actions={guesses} />
      <StateTable columns={['Open', 'Closed']} rows={listResults(now)} />
    {/if}
  {/snippet}
  {#snippet legend()}
    <Legend
      colours={'values' in now
        ? [
            [
              'fresh',
              `${formatInteger(now.requestCount / BAR_COUNT)} requests (height: the slowest)`,
            ],
            ['danger', 'delayed'],
          ]
        : [
            ['fresh', 'normal request'],
            ['danger', 'delayed (height: latency)'],
          ]}
    />
  {/snippet}
</Stage>
