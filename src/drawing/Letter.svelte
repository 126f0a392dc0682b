<script lang="ts">
/**
 * Run of letters typed by one author, centred at the origin. Each author has a colour and a shape.
 */
interface Props {
  text: string;
  /** Index of the author, from 0 to 4. */
  author: number;
  /** Height in CSS pixels. */
  height: number;
  state?: 'plain' | 'active' | 'compared' | 'deleted';
}
const { text, author, height: h, state = 'plain' }: Props = $props();
const size = $derived(Math.max(12, h * 0.68));
/** Advance width of the monospaced font, as a fraction of the font size. */
const ADVANCE = 0.6;
const letterCount = $derived([...text].length);
const w = $derived(Math.max(h * 0.92, letterCount * size * ADVANCE + (letterCount > 1 ? 16 : 8)));
const depth = $derived(Math.max(2, h * 0.1));
const outline = $derived.by(() => {
  const [x, y, slant] = [w / 2, h / 2, h * 0.2];
  const r = y - 0.5;
  const shapes = [
    `M${-x + r} ${-y}H${x - r}a${r} ${y} 0 0 1 0 ${h}H${-x + r}a${r} ${y} 0 0 1 0 ${-h}z`,
    `M${-x} ${-y}H${x}V${y}H${-x}z`,
    `M${-x + slant} ${-y}H${x - slant}L${x + 2} ${y}H${-x - 2}z`,
    `M${-x} ${-y}H${x}L${x + slant} 0 ${x} ${y}H${-x}L${-x - slant} 0z`,
    `M${-x + slant} ${-y}H${x + slant}L${x - slant} ${y}H${-x - slant}z`,
  ];
  return shapes[author % shapes.length]!;
});
</script>

<g
  class="letters {state}"
  style="--own: var(--{'abcde'[author % 5]}); --own-wash: var(--{'abcde'[
    author % 5
  ]}-wash); --own-ink: var(--{'abcde'[author % 5]}-ink)"
>
  {#if state !== 'deleted'}<path class="side" d={outline} transform="translate(0 {depth})" />{/if}
  <path class="top" d={outline} />
  <text text-anchor="middle" y={size * 0.33} font-size={size}>{text}</text>
</g>

<style>
path {
  stroke-linejoin: round;
  stroke-width: 1.2;
}
.side {
  fill: color-mix(in oklab, var(--own), black 20%);
  stroke: color-mix(in oklab, var(--own), black 20%);
}
.top {
  fill: var(--own-wash);
  stroke: var(--own);
}
text {
  font-family: var(--mono);
  font-weight: 700;
  fill: var(--own-ink);
  white-space: pre;
}
.active .top {
  stroke: var(--active-line);
  stroke-width: 3;
}
.compared .top {
  stroke-width: 3;
  stroke-dasharray: 4 2;
}
.deleted .top {
  fill: var(--board);
  stroke: var(--danger);
  stroke-dasharray: 4 3;
}
.deleted text {
  fill: var(--danger-ink);
  text-decoration: line-through;
}
</style>
