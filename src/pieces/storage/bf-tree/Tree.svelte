<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import {
  type Cache,
  countBytes,
  countDiskWrites,
  findEntry,
  LEAVES,
  MEMORY,
  RECORD_SIZE,
} from './model.ts';

/** One tree: its memory to scale, and below it the leaves on disk with their numbers of writes. */
interface Props {
  name: string;
  /** Name of the memory's entries, in the plural. */
  unit: string;
  cache: Cache;
  before: Cache;
  y: number;
}
const { name, unit, cache, before, y }: Props = $props();

/** Size from which an entry is wide enough for its letter on a phone. */
const MIN_LABELLED_SIZE = 512;
const toWidth = (bytes: number) => toPercent(bytes / MEMORY);

const leaves = $derived(
  cache.diskWrites.map((count, leaf) => ({
    text: LEAVES[leaf]!,
    note: `${count}×`,
    tone: count > before.diskWrites[leaf]! ? ('done' as const) : ('plain' as const),
  })),
);
/** If this step wrote the leaf to disk, none of its earlier records are still in memory. */
const countOldRecords = (leaf: number) =>
  cache.diskWrites[leaf] === before.diskWrites[leaf] ? (findEntry(before, leaf)?.records ?? 0) : 0;
const total = $derived(countDiskWrites(cache));

describePicture(() => ({
  [`${name}, with ${unit} in memory`]: [
    ['Leaf', 'In memory', 'Writes to disk'],
    ...cache.diskWrites.map((count, leaf) => {
      const entry = findEntry(cache, leaf);
      return [
        LEAVES[leaf],
        entry ? `${entry.size} bytes, ${entry.records} new records` : 'no',
        count,
      ];
    }),
  ],
}));
</script>

<text class="lane" y={y + 14}>{name}</text>
<text class="lane" x="100%" y={y + 14} text-anchor="end">
  {total} page {total === 1 ? 'write' : 'writes'}
</text>
<text class="small" y={y + 33}>
  Memory: {countBytes(cache).toLocaleString('en')} of 8,192 bytes used<tspan class="is-wide-only">
    {` by ${unit}, oldest on the left`}
  </tspan>
</text>
<rect class="well" y={y + 39} width="100%" height="42" rx="3" />
{#each cache.entries as { leaf, size, records }, i (leaf)}
  {const start = $derived(countBytes({ ...cache, entries: cache.entries.slice(0, i) }))}
  <g data-shared-id="{name} entry {leaf}">
    <rect class="entry" x={toWidth(start)} y={y + 39} width={toWidth(size)} height="42" />
    {#each { length: records }, record (record)}
      <rect
        class={['record', { added: record >= countOldRecords(leaf) }]}
        x={toWidth(start + 20 + record * RECORD_SIZE)}
        y={y + 59}
        width={toWidth(RECORD_SIZE)}
        height="19"
      />
    {/each}
    <text
      class={['letter', { 'is-wide-only': size < MIN_LABELLED_SIZE }]}
      x={toWidth(start + size / 2)}
      y={y + 54}
    >
      {LEAVES[leaf]}
    </text>
  </g>
{/each}
<text class="small" y={y + 98}>Leaves on disk, and how often each was written</text>
<Cells title={null} name="{name} leaf" rows={[leaves]} y={y + 104} rowHeight={42} />

<style>
.entry {
  fill: var(--calm);
  stroke: var(--edge);
}
.record {
  fill: var(--pink);
  stroke: var(--on-value);
  stroke-width: 0.5;
}
.added {
  fill: var(--active);
}
.letter {
  fill: var(--on-calm);
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
</style>
