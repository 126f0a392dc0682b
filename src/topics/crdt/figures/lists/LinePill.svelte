<script lang="ts">
import { measureText } from '#drawing/text-width.ts';

/** A line of a list, in its author's colour and shape. */
interface Props {
  author: 0 | 1;
  /** Left edge and vertical centre. */
  x: number;
  y: number;
  width: number;
  height: number;
  text: string;
  /** Whether a text field lies over it, which shows the text. */
  isField?: boolean;
  opacity?: number;
}
const { author, x, y, width, height, text, isField = false, opacity = 1 }: Props = $props();

const PADDING = 14;
const fullSize = $derived(Math.min(18, height - 5));
const share = $derived((width - 1.5 * PADDING) / measureText(text, fullSize, { isBold: true }));
const fontSize = $derived(Math.max(13, fullSize * Math.min(1, share)));
</script>

<g class={author ? 'b' : 'a'} transform="translate({x} {y - height / 2})" {opacity}>
  <rect class:field={isField} {width} {height} rx={author ? 4 : height / 2} />
  {#if !isField}
    <!-- The nested element cuts off a text that is still too long. -->
    <svg width={width - 4} {height}>
      <text x={PADDING} y={height / 2 + 0.34 * fontSize} font-size={fontSize}>{text}</text>
    </svg>
  {/if}
</g>

<style>
.a {
  --line: var(--a);
  --wash: var(--a-wash);
  --words: var(--a-ink);
}
.b {
  --line: var(--b);
  --wash: var(--b-wash);
  --words: var(--b-ink);
}
rect {
  fill: var(--wash);
  stroke: var(--line);
  stroke-width: 1.5;
}
.field {
  fill: var(--card);
}
svg {
  overflow: hidden;
}
text {
  fill: var(--words);
  font-weight: 650;
}
</style>
