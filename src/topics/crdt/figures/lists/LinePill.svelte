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
  opacity?: number;
}
const { author, x, y, width, height, text, opacity = 1 }: Props = $props();

const PADDING = 14;
const fullSize = $derived(Math.min(18, height - 5));
const share = $derived((width - 1.5 * PADDING) / measureText(text, fullSize, { isBold: true }));
const fontSize = $derived(Math.max(13, fullSize * Math.min(1, share)));
</script>

<g class={author ? 'b' : 'a'} transform="translate({x} {y - height / 2})" {opacity}>
  <rect {width} {height} rx={author ? 4 : height / 2} />
  <!-- The nested element cuts off a text that is still too long. -->
  <svg width={width - 4} {height}>
    <text x={PADDING} y={height / 2 + 0.34 * fontSize} font-size={fontSize}>{text}</text>
  </svg>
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
svg {
  overflow: hidden;
}
text {
  fill: var(--words);
  font-weight: 650;
}
</style>
