<script lang="ts">
import Letter from '../../../../drawing/Letter.svelte';
import SharedElement from '../../../../drawing/SharedElement.svelte';
import type { Run } from './runs.ts';

/** Runs of letters that hang on a line of text above them, or on one another. */
interface Props {
  name: string;
  runs: readonly Run[];
  /** What new ones set out from, with their author’s place. */
  from: string;
  /** CSS pixels. */
  top: number;
  room: number;
  /** The middle of a letter of the text above. */
  hook: (letter: number) => number;
}
const { name, runs, from, top, room, hook }: Props = $props();
/** Between the text above and the first run. */
const GAP = 8;
const step = $derived(Math.min(38, (room - GAP) / runs.length));
const height = $derived(Math.min(27, step * 0.82));
/** Where the branch of each goes down. */
const branches = $derived.by(() => {
  const found: number[] = [];
  for (const { parent, letter } of runs) {
    found.push(parent < 0 ? hook(letter) : Math.min(found[parent]! + 12, 110));
  }
  return found;
});
const y = (row: number) => (row < 0 ? top : top + GAP + (row + 0.5) * step);
/** Half of a run’s tile, as `Letter` draws it. */
const half = (text: string) => {
  const letters = [...text].length;
  return Math.max(height * 0.46, (letters * Math.max(12, height * 0.68) * 0.6 + 16) / 2);
};
</script>

{#each runs as { key, parent }, row (key)}
  {@const x = branches[row]!}
  <line class="branch" data-shared-id="{name} down {key}" x1={x} x2={x} y1={y(parent)} y2={y(row)} />
  <line class="branch" data-shared-id="{name} across {key}" x1={x} x2={x + 12} y1={y(row)} y2={y(row)} />
{/each}
{#each runs as { key, text, author, state }, row (key)}
  <SharedElement name="{name} {key}" from="{from} {author}" x={branches[row]! + 10 + half(text)} y={y(row)}>
    <Letter {text} {author} {height} {state} />
  </SharedElement>
{/each}

<style>
  .branch {
    stroke: var(--edge);
    stroke-width: 2;
  }
</style>
