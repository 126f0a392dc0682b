<script lang="ts">
import { attachArrowKeys } from '../../../../drawing/arrow-keys.ts';
import { acrossOf, downOf, shiftOf, type TreePlace } from './places.ts';
import type { TreeRows } from './rows.ts';

/** The letters of a tree, to be pointed to or pressed. */
interface Props {
  name: string | number;
  label: string;
  tree: TreeRows;
  place: TreePlace;
  /** By `keyOf(id)`. */
  lit: readonly string[];
  onlight?: (keys: readonly string[]) => void;
  onpick?: (key: string) => void;
}
const { name, label, tree, place, lit, onlight, onpick }: Props = $props();
</script>

<div role="group" aria-label={label} data-arrows="" {@attach attachArrowKeys(1)}>
  {#each tree.rows as one, row (one.key)}
    {@const keys = one.letters.map(({ key }) => key)}
    {@const shift = shiftOf(place, one)}
    {@const half = Math.max(12, shift)}
    <button
      type="button"
      data-name="letter-{name}-{one.key}"
      class:lit={keys.some((key) => lit.includes(key))}
      aria-label="{one.text}, typed by {one.letters[0]!.author.name}"
      style="left: calc({acrossOf(place, one.depth, tree)}% + {shift - half}px); top: {downOf(place, row) - place.step / 2}px; width: {2 * half}px; height: {place.step}px"
      onpointerenter={() => onlight?.(keys)}
      onpointerleave={() => onlight?.([])}
      onfocus={() => onlight?.(keys)}
      onblur={() => onlight?.([])}
      onclick={() => onpick?.(one.key)}
    ></button>
  {/each}
</div>

<style>
  .lit {
    box-shadow: 0 0 0 2px var(--accent);
  }
</style>
