<script lang="ts" module>
/** With more letters than this, each is a spot. */
const READABLE = 8;
const LETTER = 22;
const SPOT = { columns: 29, width: 5.5, height: 9 };

/** From the top of the first letter to below the last. */
export const heightOf = (letters: number): number =>
  letters <= READABLE ? 28 : Math.ceil(letters / SPOT.columns) * SPOT.height + 4;

/** The middle of a letter; of one that is a spot nothing hangs by itself. */
export const middleOf = (letter: number, letters: number): number =>
  letters <= READABLE ? (letter + 0.5) * (LETTER + 2) : 6;
</script>

<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import { type Element, keyOf } from '../../engine/algorithm.ts';

/** Letters that are kept one by one, the deleted ones among them. */
interface Props {
  name: string;
  letters: readonly Element[];
  /** CSS pixels. */
  top: number;
}
const { name, letters, top }: Props = $props();
</script>

{#each letters as { id, value, deleted }, i (keyOf(id))}
  {#if letters.length <= READABLE}
    <SharedElement name="{name} {keyOf(id)}" x={middleOf(i, letters.length)} y={top + LETTER / 2}>
      <Letter text={value} author={id.replica} height={LETTER} state={deleted ? 'deleted' : 'plain'} />
    </SharedElement>
  {:else}
    <rect
      class="spot by-{id.replica}"
      class:deleted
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
