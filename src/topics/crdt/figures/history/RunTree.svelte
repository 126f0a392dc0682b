<script lang="ts">
import type { Snippet } from 'svelte';
import Letter from '#drawing/Letter.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import type { TreeRun } from './runs.ts';

/** Base text with the runs that are attached to it, in text order from top to bottom. */
interface Props {
  name: string;
  runs: readonly TreeRun[];
  /** Prefix of the shared element that new runs animate from; the author's index is appended. */
  from: string;
  /** CSS pixels. */
  top: number;
  maxHeight: number;
  baseHeight: number;
  /** Draws the base text with its top edge at `y`. */
  base: Snippet<[y: number]>;
  /** Returns the centre of a letter of the base text. */
  getLetterX: (letter: number) => number;
}
const { name, runs, from, top, maxHeight, baseHeight, base, getLetterX }: Props = $props();
/** Gap between the base text and a run. */
const GAP = 4;
const step = $derived(Math.min(38, (maxHeight - baseHeight - 2 * GAP) / runs.length));
const height = $derived(Math.min(27, step * 0.82));
const leadingCount = $derived(runs.filter(({ isLeading }) => isLeading).length);
const baseTop = $derived(top + (leadingCount > 0 ? leadingCount * step + GAP : 0));
/** Returns the horizontal position of a run's vertical edge. */
function getBranchX(row: number): number {
  const { parent, baseIndex } = runs[row]!;
  return parent < 0 ? getLetterX(baseIndex) : Math.min(getBranchX(parent) + 12, 110);
}
const y = (row: number) =>
  row < leadingCount
    ? top + (row + 0.5) * step
    : baseTop + baseHeight + GAP + (row - leadingCount + 0.5) * step;
/** Half of a run’s tile, as `Letter` draws it. */
const getHalfWidth = (text: string) => {
  const letters = [...text].length;
  return Math.max(height * 0.46, (letters * Math.max(12, height * 0.68) * 0.6 + 16) / 2);
};
</script>

{#each runs as { key, parent, isLeading }, row (key)}
  {const x = $derived(getBranchX(row))}
  {const baseEdge = $derived(isLeading ? baseTop : baseTop + baseHeight - GAP)}
  <line
    class="branch"
    data-shared-id="{name} down {key}"
    x1={x}
    x2={x}
    y1={parent < 0 ? baseEdge : y(parent)}
    y2={y(row)}
  />
  <line
    class="branch"
    data-shared-id="{name} across {key}"
    x1={x}
    x2={x + 12}
    y1={y(row)}
    y2={y(row)}
  />
{/each}
{@render base(baseTop)}
{#each runs as { key, text, author, state }, row (key)}
  <SharedElement
    name="{name} {key}"
    from="{from} {author}"
    x={getBranchX(row) + 10 + getHalfWidth(text)}
    y={y(row)}
  >
    <Letter {text} {author} {height} {state} />
  </SharedElement>
{/each}

<style>
.branch {
  stroke: var(--edge);
  stroke-width: 2;
}
</style>
