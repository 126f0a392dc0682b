<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { formatKey } from '../engine/sim/phrases.ts';
import FlowStage from './store/FlowStage.svelte';
import { describeProbe } from './store/view.ts';
import Tally from './Tally.svelte';

/** The store, and the steps of its last lookup. */
const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const { config, lastRead } = $derived(frame.state);
const isReading = $derived(frame.events.some(({ kind }) => kind === 'read'));
const rows = $derived(
  (lastRead?.steps ?? []).map((step, i, { length }) => {
    const name = step.place === 'table' ? `L${step.level}, SSTable ${step.file}` : 'Memtable';
    return [
      `${i + 1}. ${name}`,
      describeProbe(step, config),
      isReading && i === length - 1,
    ] as const;
  }),
);
</script>

<FlowStage {frame} {frames} panelWidth={250} panelHeight={{ wide: 197, narrow: 197 }}>
  {#snippet panel()}
    <Tally
      title={lastRead
        ? `Last lookup: Get(${formatKey(config, lastRead.key)})`
        : 'Steps of a lookup'}
      {rows}
      placeholder="A lookup checks the newest data first: the memtable, then L0 from left to right, then one SSTable in each deeper level."
    />
  {/snippet}
</FlowStage>
