<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import EntryCell from './EntryCell.svelte';
import { CELL_HEIGHT_PX, type Layout } from './layout.ts';
import type { Cell } from './view.ts';

/** Draws one layout of a store. An SSTable moves as a whole, and other entries one by one. */
interface Props {
  layout: Layout;
  /** Prefix of the shared IDs, which keeps those of two layouts apart. */
  prefix: string;
  /** Sequence number of the input entry that a compaction has just merged. */
  mergedSeq: number | null;
  isMarked: (cell: Cell) => boolean;
}
const { layout, prefix, mergedSeq, isMarked }: Props = $props();
const unit = $derived(1 / layout.slots);
const cells = $derived(
  layout.groups.flatMap(({ cells, cellPrefix, x, y }) =>
    cells.flatMap(({ cell, offset }) =>
      cellPrefix || cell.seq === mergedSeq
        ? [{ id: `${cellPrefix ?? 'merged'}-${cell.seq}`, cell, x: x + offset, y, cellPrefix }]
        : [],
    ),
  ),
);
</script>

{#snippet twoTexts(long: string, short: string)}
  {#if long === short}{long}{:else}<tspan class="long">{long}</tspan><tspan class="short">
      {short}
    </tspan>{/if}
{/snippet}

{#each layout.rows as { id, name, note, shortName, shortNote, hint, lines } (id)}
  {@const y = lines[0]!}
  <text class="lane" x="-8" y={y + 14}>{@render twoTexts(name, shortName)}</text>
  <text class="note" x="-8" y={y + 29}>{@render twoTexts(note, shortNote)}</text>
  {#each lines as top (top)}
    <rect class="well" y={top} width="100%" height={CELL_HEIGHT_PX} rx="3" />
  {/each}
  {#if hint}<text class="small" x="10" y={y + 20.5}>{hint}</text>{/if}
{/each}
{#if layout.dividerY !== null}
  <line class="divider" x2="100%" y1={layout.dividerY} y2={layout.dividerY} />
  <text class="region" x="100%" y="11">MEMORY</text>
  <text class="region" x="100%" y={layout.dividerY + 14}>DISK</text>
{/if}
{#if layout.axisTitle}<text class="small" y="11">{layout.axisTitle}</text>{/if}
{#if layout.column}
  <rect
    class="column"
    data-shared-id="{prefix}column"
    x={toPercent(layout.column.x * unit)}
    y="16"
    width={toPercent(layout.column.width * unit)}
    height={layout.height - 16}
    rx="3"
  />
{/if}
{#each layout.groups as group (group.id)}
  <SharedElement
    name={prefix + group.id}
    from={group.from && prefix + group.from}
    x={toPercent(group.x * unit)}
    y={group.y}
  >
    {#if group.label}
      <text class="title {group.status}" y="-4">
        {@render twoTexts(group.label, group.shortLabel)}
      </text>
    {/if}
    {#if !group.cellPrefix}
      {#each group.cells as { cell, offset } (cell.seq)}
        <EntryCell {cell} x={offset * unit} width={unit} isMarked={isMarked(cell)} />
      {/each}
    {/if}
    <rect
      class="outline {group.status}"
      class:file={!group.cellPrefix || group.cellPrefix === 'output'}
      width={toPercent(group.width * unit)}
      height={CELL_HEIGHT_PX}
      rx="3"
    />
  </SharedElement>
{/each}
{#each cells as { id, cell, x, y, cellPrefix } (id)}
  <SharedElement
    name={prefix + id}
    from={cell.from && prefix + cell.from}
    x={toPercent(x * unit)}
    {y}
  >
    {#if cellPrefix}
      <EntryCell {cell} x={0} width={unit} isMarked={isMarked(cell)} />
    {:else}
      <rect class="cursor" width={toPercent(unit)} height={CELL_HEIGHT_PX} rx="3" />
    {/if}
  </SharedElement>
{/each}

<style>
.lane,
.note,
.region {
  text-anchor: end;
}
.note,
.title,
.region {
  font-size: 12px;
  fill: var(--soft);
}
.region {
  font-weight: 700;
  letter-spacing: 0.04em;
}
.divider {
  stroke: var(--edge);
  stroke-dasharray: 4 3;
}
.column {
  fill: var(--active);
  fill-opacity: 0.35;
}
.outline,
.cursor {
  fill: none;
  stroke: var(--edge);
}
.file {
  stroke: var(--ink);
  stroke-width: 1.5;
}
.cursor,
.outline:is(.checked, .skipped) {
  stroke: var(--active-line);
  stroke-width: 3;
}
.outline:is(.skipped, .lost) {
  stroke-width: 2;
  stroke-dasharray: 5 4;
}
.outline.lost {
  stroke: var(--danger);
}
.title:not(.normal) {
  font-weight: 700;
  fill: var(--active-ink);
}
.title.lost {
  fill: var(--danger-ink);
}
.short {
  display: none;
}
@container (max-width: 559px) {
  .long {
    display: none;
  }
  .short {
    display: inline;
  }
}
</style>
