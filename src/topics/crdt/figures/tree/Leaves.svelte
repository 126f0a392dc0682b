<script lang="ts">
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import { getNodeX, getRowY, getTileOffset, type TreeLayout } from './layout.ts';
import type { TreeRows } from './rows.ts';

/** Buttons over the letters of a drawn tree, for hover, focus and click. */
interface Props {
  name: string | number;
  label: string;
  tree: TreeRows;
  layout: TreeLayout;
  /** Element IDs, as `toKey` formats them. */
  highlightedKeys: readonly string[];
  onhighlight?: (keys: readonly string[]) => void;
  onpick?: (key: string) => void;
}
const { name, label, tree, layout, highlightedKeys, onhighlight, onpick }: Props = $props();
</script>

<div role="group" aria-label={label} data-arrows="" {@attach attachArrowKeys(1)}>
  {#each tree.rows as one, row (one.key)}
    {@const keys = one.letters.map(({ key }) => key)}
    {@const shift = getTileOffset(layout, one)}
    {@const half = Math.max(12, shift)}
    <button
      type="button"
      data-name="letter-{name}-{one.key}"
      class:lit={keys.some((key) => highlightedKeys.includes(key))}
      aria-label="{one.text}, typed by {one.letters[0]!.author.name}"
      style="left: calc({getNodeX(layout, one.depth, tree)}% + {shift - half}px); top: {getRowY(
        layout,
        row,
      ) -
        layout.rowHeight / 2}px; width: {2 * half}px; height: {layout.rowHeight}px"
      onpointerenter={() => onhighlight?.(keys)}
      onpointerleave={() => onhighlight?.([])}
      onfocus={() => onhighlight?.(keys)}
      onblur={() => onhighlight?.([])}
      onclick={() => onpick?.(one.key)}
    ></button>
  {/each}
</div>

<style>
.lit {
  box-shadow: 0 0 0 2px var(--accent);
}
</style>
