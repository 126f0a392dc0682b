<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import type { Item } from './sorting.ts';

/** Items as bars, beside an axis of their values. */
interface Props {
  name: string;
  items: readonly Item[];
  base: number;
  height: number;
  getX: (position: number) => number;
  getColour: (item: Item, position: number) => string;
}
const { name, items, base, height, getX, getColour }: Props = $props();

/** Height of the value 0, so that its bar is visible. */
const MIN_HEIGHT = 3;
const max = $derived(Math.max(1, ...items.map(({ value }) => value)));
</script>

<text class="small" y={base - height + 9}>{max}</text>
<text class="small" y={base}>0</text>
<text class="small" transform="translate(10 {base - height / 2}) rotate(-90)" text-anchor="middle">
  value
</text>
{#each items as item, position (item.id)}
  {const length = $derived(MIN_HEIGHT + ((height - MIN_HEIGHT) * item.value) / max)}
  <rect
    data-shared-id="{name} {item.id}"
    x={toPercent(getX(position + 0.1))}
    y={base - length}
    width={toPercent(getX(0.8) - getX(0))}
    height={length}
    fill="var(--{getColour(item, position)})"
  />
{/each}

<style>
rect {
  stroke: var(--edge);
  stroke-width: 0.5;
}
</style>
