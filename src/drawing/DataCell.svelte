<script lang="ts">
import { describePicture } from './description.svelte.ts';
import { toPercent } from './percent.ts';

/** Cell with a short value. Its horizontal position and width are fractions of the picture. */
interface Props {
  /** Shared ID, unique in the picture. */
  name: string;
  left: number;
  width: number;
  y: number;
  height?: number;
  /** `active` is for the cells that this step touches, and `empty` is a dashed outline. */
  tone: 'data' | 'active' | 'done' | 'lost' | 'plain' | 'empty';
  text?: string | number;
  /** Smaller line above the text. */
  heading?: string;
  /** Title for screen readers, or `true` to use the heading. Default: the cell is not described. */
  title?: string | true;
}
const { name, left, width, y, height = 30, tone, text = '', heading, title }: Props = $props();
const centre = $derived(toPercent(left + width / 2));
const middle = $derived(y + height / 2);
// svelte-ignore state_referenced_locally: most cells have no title, and need not register
if (title)
  describePicture(() => ({ [title === true ? heading! : title!]: text === '' ? 'empty' : text }));
</script>

<g class="data-cell is-{tone}" data-shared-id={name}>
  <rect x={toPercent(left)} {y} width={toPercent(width)} {height} rx="4" />
  {#if heading}<text class="heading" x={centre} y={middle - 5}>{heading}</text>{/if}
  {#if text !== ''}<text x={centre} y={middle + (heading ? 14 : 5)}>{text}</text>{/if}
</g>

<style>
.data-cell rect {
  fill: var(--cell-fill, var(--card));
  stroke: var(--edge);
}
.data-cell text {
  fill: var(--cell-ink, var(--ink));
  font-size: var(--stage-label);
  font-weight: 700;
  text-anchor: middle;
}
.data-cell .heading {
  font-size: var(--stage-small);
  font-weight: 400;
}
.is-data {
  --cell-fill: var(--calm);
  --cell-ink: var(--on-calm);
}
.is-active {
  --cell-fill: var(--active);
  --cell-ink: var(--on-active);
}
.is-done {
  --cell-fill: var(--fresh);
  --cell-ink: var(--on-fresh);
}
.is-lost {
  --cell-fill: var(--danger);
  --cell-ink: var(--on-danger);
}
.is-empty {
  --cell-fill: transparent;
  --cell-ink: var(--soft);
  stroke-dasharray: 3 3;
}
</style>
