<script lang="ts">
import { AUTHOR_NAMES, type EditsLayout } from './complaint-view.ts';

/**
 * Base text with Ben's edits above and Ada's below: a line along deleted letters, and tiles for
 * inserted ones.
 */
interface Props {
  layout: EditsLayout;
  descriptions: readonly string[];
  /** Maximum width of the whole text, in CSS pixels. */
  maxWidth: number;
  maxLetterWidth: number;
  /** Factor by which the drawing and both widths are enlarged. */
  zoom?: number;
}
const { layout, descriptions, maxWidth, maxLetterWidth, zoom = 1 }: Props = $props();

/** CSS pixels. */
const HEIGHT = 34;
const MIDDLE = 93;
const INSERTION_HEIGHT = 26;
const TRACKS = [
  { typed: 131, line: 116, label: 162, near: 133 },
  { typed: 55, line: 70, label: 37, near: 63 },
] as const;

const advance = $derived(Math.min(maxLetterWidth, maxWidth / Math.max(1, layout.width)));
const size = $derived(Math.max(12, Math.min(22, advance / 0.76)));
const totalWidth = $derived(layout.width * advance);
/** Ranges of adjacent letters that one author deletes. */
const lines = $derived(
  AUTHOR_NAMES.flatMap((_, by) => {
    const ranges: { by: number; from: number; to: number }[] = [];
    for (const [i, { x, isDeletedBy }] of layout.letters.entries()) {
      if (!isDeletedBy[by]) continue;
      // An insertion in between does not split the range.
      if (layout.letters[i - 1]?.isDeletedBy[by]) ranges.at(-1)!.to = x + 1;
      else ranges.push({ by, from: x, to: x + 1 });
    }
    return ranges;
  }),
);
const isTyping = $derived(
  AUTHOR_NAMES.map((_, by) => layout.insertions.some((piece) => piece.author === by)),
);
</script>

<svg x="50%" overflow="visible">
  <g transform="scale({zoom})">
    <g transform="translate({-totalWidth / 2})">
      {#if layout.letters.length === 0}<text class="small empty" x={totalWidth / 2} y={MIDDLE + 5}>
          (the base text is empty)
        </text>{/if}
      {#each layout.letters as { x, value, isDeletedBy } (x)}
        <g class={{ gone: isDeletedBy.some(Boolean) }}>
          <rect
            class="side"
            x={x * advance + 1}
            y={MIDDLE - HEIGHT / 2 + 3}
            width={advance - 2}
            height={HEIGHT}
            rx="3"
          />
          <rect
            class="top"
            x={x * advance + 1}
            y={MIDDLE - HEIGHT / 2}
            width={advance - 2}
            height={HEIGHT}
            rx="3"
          />
          <text x={(x + 0.5) * advance} y={MIDDLE + size * 0.34} font-size={size}>{value}</text>
        </g>
      {/each}
      {#each lines as { by, from, to } (`${by} ${from}`)}
        <line
          class="by-{by}"
          x1={from * advance + 2}
          x2={to * advance - 2}
          y1={TRACKS[by]!.line}
          y2={TRACKS[by]!.line}
        />
      {/each}
      {#each layout.insertions as { author, x, letters } (`${author} ${x}`)}
        {const { typed: y } = $derived(TRACKS[author]!)}
        <g class="typed by-{author}">
          <rect
            class="side"
            x={x * advance}
            y={y - INSERTION_HEIGHT / 2 + 3}
            width={letters.length * advance}
            height={INSERTION_HEIGHT}
            rx={author === 0 ? INSERTION_HEIGHT / 2 : 2}
          />
          <rect
            class="top"
            x={x * advance}
            y={y - INSERTION_HEIGHT / 2}
            width={letters.length * advance}
            height={INSERTION_HEIGHT}
            rx={author === 0 ? INSERTION_HEIGHT / 2 : 2}
          />
          {#each letters as letter, i (i)}
            <text x={(x + i + 0.5) * advance} y={y + size * 0.34} font-size={Math.min(size, 19)}>
              {letter}
            </text>
          {/each}
        </g>
      {/each}
    </g>
    {#each descriptions as words, by (by)}
      {const { label, near } = $derived(TRACKS[by]!)}
      <text class="intent by-{by}" y={isTyping[by] ? label : near}>{AUTHOR_NAMES[by]} {words}</text>
    {/each}
  </g>
</svg>

<style>
.by-0 {
  --own: var(--a);
  --own-wash: var(--a-wash);
  --own-ink: var(--a-ink);
}
.by-1 {
  --own: var(--b);
  --own-wash: var(--b-wash);
  --own-ink: var(--b-ink);
}
text {
  text-anchor: middle;
  font-family: var(--mono);
  font-weight: 700;
  white-space: pre;
}
.empty {
  font: 400 13px var(--sans);
}
.side {
  fill: var(--edge);
}
.top {
  fill: var(--paper);
  stroke: var(--edge);
}
.gone .side {
  fill: none;
}
.gone .top {
  fill: none;
  stroke: var(--danger);
  stroke-dasharray: 4 3;
}
.gone text {
  fill: var(--danger-ink);
}
.typed .side {
  fill: color-mix(in oklab, var(--own), black 20%);
}
.typed .top {
  fill: var(--own-wash);
  stroke: var(--own);
}
.typed text {
  fill: var(--own-ink);
}
line {
  stroke: var(--own);
  stroke-width: 2.5;
}
.intent {
  font-family: var(--sans);
  font-size: 15px;
  fill: var(--own-ink);
}
</style>
