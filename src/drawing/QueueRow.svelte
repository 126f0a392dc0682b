<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { TONES, type Tone } from './paints.ts';
import { toPercent } from './percent.ts';

/** Queue whose oldest item is on the right. Items beyond its cells are counted as “+n”. */
interface Props {
  /** Title for screen readers; `null` if the stage describes this part itself. */
  title: string | null;
  /** Items, oldest first. */
  items: readonly {
    /** Shared ID, for an item that travels between frames. Omit it under an interpolated clock. */
    readonly name?: string;
    readonly text?: string;
    readonly tone?: Tone;
    /** Fraction of the cell's height that is filled, such as the work that is left. Default: 1. */
    readonly level?: number;
  }[];
  /** Edges of the cells, as fractions of the picture's width. The “+n” stands left of them. */
  left: number;
  right: number;
  y: number;
  height?: number;
  /** Number of cells. A cell with a letter needs about 0.05 of a phone's width. */
  capacity?: number;
  /** Distance, in cells, that the items have yet to advance after the oldest has left. */
  lag?: number;
}
const { title, items, left, right, y, height = 24, capacity = 12, lag = 0 }: Props = $props();

const OVERFLOW_WIDTH = 0.095;
const GAP = 0.005;
const pitch = $derived((right - left) / capacity);
const width = $derived(toPercent(pitch - GAP));
const getLeft = (place: number) => right - (place + 1) * pitch + GAP;
const baseline = $derived(y + height / 2 + 4.5);

describePicture((mark) => {
  if (title === null) return {};
  const texts = items.slice(0, capacity).map(({ text, tone = 'data' }) => mark(text, tone));
  return {
    [title]: items.length > capacity ? [...texts, `and ${items.length - capacity} more`] : texts,
  };
});
</script>

{#each { length: capacity }, place (place)}
  <rect class="well" x={toPercent(getLeft(place))} {y} {width} {height} rx="3" />
{/each}
{#each items.slice(0, capacity) as { name, text, tone = 'data', level = 1 }, i (name ?? i)}
  {const x = $derived(getLeft(Math.min(capacity - 1, i + lag)))}
  <g data-shared-id={name}>
    <rect
      class="item"
      x={toPercent(x)}
      y={y + height * (1 - level)}
      {width}
      height={height * level}
      rx="3"
      fill={TONES[tone].fill}
    />
    {#if text}
      <text x={toPercent(x + (pitch - GAP) / 2)} y={baseline} style:fill={TONES[tone].ink}>
        {text}
      </text>
    {/if}
  </g>
{/each}
{#if items.length > capacity}
  <rect
    class="overflow"
    x={toPercent(left - OVERFLOW_WIDTH)}
    {y}
    width={toPercent(OVERFLOW_WIDTH)}
    {height}
    rx="3"
  />
  <text x={toPercent(left - OVERFLOW_WIDTH / 2)} y={baseline}>+{items.length - capacity}</text>
{/if}

<style>
.item {
  stroke: var(--edge);
  stroke-width: 0.75;
}
.overflow {
  fill: var(--card);
  stroke: var(--danger);
  stroke-width: 1.5;
}
text {
  font-size: var(--stage-small);
  font-weight: 700;
  text-anchor: middle;
}
</style>
