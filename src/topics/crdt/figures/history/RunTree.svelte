<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import type { TreeRun } from './runs.ts';

/** Tree of runs, attached to the letters of a base text above it. */
interface Props {
  name: string;
  runs: readonly TreeRun[];
  /** Prefix of the shared element that new runs animate from; the author's index is appended. */
  from: string;
  /** CSS pixels. */
  top: number;
  maxHeight: number;
  /** Returns the centre of a letter of the base text. */
  getLetterX: (letter: number) => number;
}
const { name, runs, from, top, maxHeight, getLetterX }: Props = $props();
/** Gap between the base text and the first run. */
const GAP = 8;
const step = $derived(Math.min(38, (maxHeight - GAP) / runs.length));
const height = $derived(Math.min(27, step * 0.82));
/** Horizontal position of each run's vertical edge. */
const branchXs = $derived.by(() => {
  const xs: number[] = [];
  for (const { parent, baseIndex } of runs) {
    xs.push(parent < 0 ? getLetterX(baseIndex) : Math.min(xs[parent]! + 12, 110));
  }
  return xs;
});
const y = (row: number) => (row < 0 ? top : top + GAP + (row + 0.5) * step);
/** Half of a run’s tile, as `Letter` draws it. */
const getHalfWidth = (text: string) => {
  const letters = [...text].length;
  return Math.max(height * 0.46, (letters * Math.max(12, height * 0.68) * 0.6 + 16) / 2);
};
</script>

{#each runs as { key, parent }, row (key)}
  {@const x = branchXs[row]!}
  <line class="branch" data-shared-id="{name} down {key}" x1={x} x2={x} y1={y(parent)} y2={y(row)} />
  <line class="branch" data-shared-id="{name} across {key}" x1={x} x2={x + 12} y1={y(row)} y2={y(row)} />
{/each}
{#each runs as { key, text, author, state }, row (key)}
  <SharedElement name="{name} {key}" from="{from} {author}" x={branchXs[row]! + 10 + getHalfWidth(text)} y={y(row)}>
    <Letter {text} {author} {height} {state} />
  </SharedElement>
{/each}

<style>
  .branch {
    stroke: var(--edge);
    stroke-width: 2;
  }
</style>
