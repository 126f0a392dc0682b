<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { formatWrite } from '../engine/sim/phrases.ts';
import FlowStage from './store/FlowStage.svelte';
import Tally from './Tally.svelte';

/** The store, and the client's latest writes with their acknowledgements. */
const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const MAX_WRITES = 4;

/** Each write of the run, with the frames of its start and its acknowledgement. */
const writes = $derived.by(() => {
  const bySeq = new Map<number, { call: string; start: number; end: number }>();
  for (const { index, state, events } of frames)
    for (const event of events) {
      if (!('entry' in event)) continue;
      const call = formatWrite(state.config, event.entry);
      const write = bySeq.get(event.entry.seq) ?? { call, start: index, end: Infinity };
      if (event.kind === 'acknowledged') write.end = index;
      bySeq.set(event.entry.seq, write);
    }
  return [...bySeq.values()];
});
const rows = $derived(
  writes
    .filter(({ start }) => start <= frame.index)
    .map(({ call, start, end }, i) => {
      const status = end <= frame.index ? 'acknowledged' : 'unacknowledged';
      return [`${i + 1}. ${call}`, status, [start, end].includes(frame.index)] as const;
    })
    .slice(-MAX_WRITES),
);
</script>

<FlowStage {frame} {frames} panelWidth={250} panelHeight={{ wide: 145, narrow: 145 }}>
  {#snippet panel()}
    <Tally title="The client’s latest writes" {rows} placeholder="None yet." />
  {/snippet}
</FlowStage>
