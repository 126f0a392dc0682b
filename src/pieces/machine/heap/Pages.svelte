<script lang="ts">
import Cells from '#drawing/Cells.svelte';
import { toPercent } from '#drawing/percent.ts';
import { type HeapState, isLongLived } from './engine.ts';
import { countPages, PAGE_SLOTS, type Slots, splitIntoPages } from './model.ts';

/** One row of slots for each page. A page without objects is only an outline. */
interface Props {
  /** Prefix of the objects' shared IDs. An object moves between areas with the same name. */
  name: string;
  state: HeapState;
  slots: Slots;
  /** The same slots in the previous frame. */
  before: Slots;
  capacity: number;
  /** Whether pages without objects stay in use, like those of the nursery. */
  isReserved?: boolean;
  left: number;
  right: number;
  y: number;
  rowHeight: number;
}
const { name, state, slots, before, capacity, isReserved = false, ...place }: Props = $props();

const toPages = (objects: Slots) =>
  splitIntoPages(Array.from({ length: capacity * PAGE_SLOTS }, (_, i) => objects[i] ?? null));
const pages = $derived(toPages(slots));
const pagesBefore = $derived(toPages(before));
const isInUse = (page: Slots) => isReserved || countPages(page) > 0;

function getCell(object: number | null) {
  if (object === null) return null;
  const cell = { id: object, text: object };
  if (!state.live.includes(object)) return { ...cell, tone: 'dead', isStruck: true } as const;
  return { ...cell, tone: isLongLived(state.config, object) ? 'b' : 'data' } as const;
}
</script>

{#each pages as page, index (index)}
  {const { left, right, rowHeight } = $derived(place)}
  {const y = $derived(place.y + index * rowHeight)}
  {const hasChanged = $derived(page.join() !== pagesBefore[index]!.join())}
  <rect
    class={{ unused: !isInUse(page), changed: hasChanged && isInUse(page) }}
    x={toPercent(left)}
    y={y - 1}
    width={toPercent(right - left)}
    height={rowHeight - 2}
    rx="3"
  />
  {#if !isInUse(page)}
    <text
      class="small"
      x={toPercent((left + right) / 2)}
      y={y + rowHeight / 2 + 2}
      text-anchor="middle"
    >
      page {index + 1}: {hasChanged ? 'released' : 'not in use'}
    </text>
  {/if}
{/each}
<Cells
  title={null}
  {name}
  rows={pages.map((page) => (isInUse(page) ? page.map(getCell) : []))}
  columns={PAGE_SLOTS}
  hasHollowSlots
  {...place}
/>

<style>
rect {
  fill: var(--well);
}
.changed {
  fill: var(--active);
  stroke: var(--active);
  stroke-width: 3;
}
.unused {
  fill: none;
  stroke: var(--edge);
  stroke-width: 0.75;
  stroke-dasharray: 2 3;
}
</style>
