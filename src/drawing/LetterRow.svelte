<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { TONES, type Tone } from './paints.ts';
import { toPercent } from './percent.ts';

/** Row of narrow cells that stay in place. A phone has room for 23 cells of one character. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** A `null` cell is empty, and a `dashed` cell has only an outline. */
  cells: readonly ({ readonly text: string | number; readonly tone: Tone | 'dashed' } | null)[];
  y: number;
  height: number;
  /** Edges of the row, as fractions of the picture's width. */
  left?: number;
  right?: number;
  /** Number of the first cell, if the cells are numbered above. A phone shows every second number. */
  firstNumber?: number;
}
const { title, cells, y, height, left = 0, right = 1, firstNumber }: Props = $props();

const GAP = 0.004;
const pitch = $derived((right - left) / cells.length);

describePicture((mark) => {
  if (title === null) return {};
  const texts = cells.map((cell) => (cell ? mark(cell.text, cell.tone) : 'empty'));
  return {
    [title]: texts.map((text, i) =>
      firstNumber === undefined ? text : `${firstNumber + i}: ${text}`,
    ),
  };
});
</script>

{#each cells as cell, i (i)}
  {const centre = $derived(toPercent(left + (i + 0.5) * pitch))}
  {const colours = $derived(cell && cell.tone !== 'dashed' ? TONES[cell.tone] : undefined)}
  {#if firstNumber !== undefined}
    <text class={['small', { 'is-wide-only': (firstNumber + i) % 2 === 1 }]} x={centre} y={y - 5}>
      {firstNumber + i}
    </text>
  {/if}
  <rect
    class={[cell ? 'filled' : 'well', { dashed: cell?.tone === 'dashed' }]}
    x={toPercent(left + i * pitch + GAP / 2)}
    {y}
    width={toPercent(pitch - GAP)}
    {height}
    rx="3"
    fill={colours?.fill ?? 'none'}
  />
  {#if cell}
    <text class="value" x={centre} y={y + height / 2 + 4.5} style:fill={colours?.ink}>
      {cell.text}
    </text>
  {/if}
{/each}

<style>
text {
  text-anchor: middle;
}
.value {
  font-size: var(--stage-small);
  font-weight: 700;
}
.filled {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.dashed {
  stroke-dasharray: 3 2;
}
</style>
