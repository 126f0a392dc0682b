<script lang="ts">
import { sum } from 'd3-array';
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import type { SimState } from '../engine/sim/types.ts';
import FlowStage from './store/FlowStage.svelte';
import Tally from './Tally.svelte';

/** The whole store, and the entries that it has written since the first frame. */
const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);

/** Counts entries by writer, unfinished tables included. Each entry of this store has size 1. */
function countWrites({ counters, job }: SimState): readonly number[] {
  const merging = job?.kind === 'flush' ? job.pausedCompaction : job;
  return [
    counters.userBytes,
    counters.walBytes,
    counters.flushBytes + (job?.kind === 'flush' ? job.table.bytes : 0),
    sum(counters.compactionWritten) + (merging?.keptEntries ?? 0),
  ];
}
const before = $derived(countWrites(frames[0]!.state));
const [client, wal, flush, compaction] = $derived(
  countWrites(frame.state).map((count, i) => count - before[i]!),
);
</script>

<FlowStage {frame} {frames} panelWidth={230} panelHeight={{ wide: 150, narrow: 0 }}>
  {#snippet panel()}
    <Tally
      title="Entries written in this run"
      isCounters
      formatFact={(count) => `${count} written`}
      rows={[
        ['By the client', client!],
        ['To the WAL', wal!],
        ['By the flush', flush!],
        ['By compactions', compaction!],
        ['To disk in total', wal! + flush! + compaction!],
      ]}
    />
  {/snippet}
</FlowStage>
