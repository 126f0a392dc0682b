<script lang="ts">
import { groups } from 'd3-array';
import type { Snippet } from 'svelte';
import { toPercent } from '#drawing/percent.ts';
import { drawBlocks, drawOverlap, getWidth, type Overlap, type TableShape } from './shapes.ts';

/**
 * SSTables as rectangles over their key ranges, and the overlap of a compaction. Tables without an
 * ID share one path for each colour, so that hundreds can change in every animation frame.
 */
interface Props {
  tables: readonly TableShape[];
  overlap: Overlap | null;
  /** Further paths, with x in thousandths of the width. */
  children?: Snippet | undefined;
}
const { tables, overlap, children }: Props = $props();
const batches = $derived(
  groups(
    tables.filter(({ id }) => !id),
    ({ tone }) => tone,
  ),
);

const getFill = (tone: TableShape['tone']): string =>
  typeof tone === 'number'
    ? `color-mix(in oklab, var(--fresh) ${100 * tone}%, var(--calm))`
    : `var(--${tone})`;
</script>

<svg viewBox="0 0 1000 100" preserveAspectRatio="none" height="100" overflow="visible">
  {#each batches as [tone, blocks] (tone)}
    <path class={{ active: tone === 'active' }} d={drawBlocks(blocks)} style:fill={getFill(tone)} />
  {/each}
  {#if overlap}<path
      class="overlap"
      data-part="compaction"
      data-stays
      d={drawOverlap(overlap)}
    />{/if}
  {@render children?.()}
</svg>
{#each tables.filter(({ id }) => id) as table (table.id)}
  <rect
    class={[table.tone, table.outline]}
    data-shared-id={table.id}
    data-from="immutable"
    x={toPercent(table.from)}
    y={table.y}
    width={toPercent(getWidth(table))}
    height={table.height}
    rx="2"
    style:fill={getFill(table.tone)}
  />
{/each}

<style>
svg :global(path) {
  vector-effect: non-scaling-stroke;
}
.calm {
  stroke: var(--calm-line);
  stroke-width: 0.5;
}
.active,
.hollow,
.overlap {
  stroke: var(--active-line);
}
.overlap {
  fill: var(--active);
  fill-opacity: 0.3;
  stroke-dasharray: 4 3;
}
.solid,
.dashed {
  stroke: var(--ink);
  stroke-width: 2;
}
.dashed {
  stroke-dasharray: 4 2;
}
.hollow {
  fill-opacity: 0.3;
}
</style>
