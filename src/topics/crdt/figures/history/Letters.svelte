<script lang="ts" module>
/** With more letters than this, each is a spot. */
const MAX_READABLE_LETTERS = 8;
const LETTER_SIZE = 22;
const SPOT = { columns: 29, width: 5.5, height: 9 };

/** Returns the height for this number of letters, in CSS pixels. */
export const getHeight = (letters: number): number =>
  letters <= MAX_READABLE_LETTERS ? 28 : Math.ceil(letters / SPOT.columns) * SPOT.height + 4;

/** Returns the centre of a letter; a fixed position if the letters are drawn as spots. */
export const getLetterX = (letter: number, letters: number): number =>
  letters <= MAX_READABLE_LETTERS ? (letter + 0.5) * (LETTER_SIZE + 2) : 6;
</script>

<script lang="ts">
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import { type ListElement, toKey } from '../../engine/algorithm.ts';

/** Elements of a CRDT, tombstones included, as tiles or as a grid of spots. */
interface Props {
  name: string;
  letters: readonly ListElement[];
  /** CSS pixels. */
  top: number;
}
const { name, letters, top }: Props = $props();
</script>

{#each letters as { id, value, deleted }, i (toKey(id))}
  {#if letters.length <= MAX_READABLE_LETTERS}
    <SharedElement
      name="{name} {toKey(id)}"
      x={getLetterX(i, letters.length)}
      y={top + LETTER_SIZE / 2}
    >
      <Letter
        text={value}
        author={id.replica}
        height={LETTER_SIZE}
        state={deleted ? 'deleted' : 'plain'}
      />
    </SharedElement>
  {:else}
    <rect
      class={['spot', `by-${id.replica}`, { deleted }]}
      x={(i % SPOT.columns) * SPOT.width}
      y={top + Math.floor(i / SPOT.columns) * SPOT.height}
      width={SPOT.width - 2}
      height={SPOT.height - 3}
    />
  {/if}
{/each}

<style>
.spot {
  fill: var(--a);
}
.by-1 {
  fill: var(--b);
}
.deleted {
  fill: none;
  stroke: var(--danger);
}
</style>
