<script lang="ts" module>
/** CSS pixels of an entry in a log. */
const WIDTH = 86;
const HEIGHT = 30;

/** SVG outline by tone: round, square or pointed. */
const OUTLINES = {
  blue: (w: number, h: number) =>
    `M${h - w} ${-h}H${w - h}a${h} ${h} 0 0 1 0 ${2 * h}H${h - w}a${h} ${h} 0 0 1 0 ${-2 * h}z`,
  green: (w: number, h: number) => `M${-w} ${-h}H${w}V${h}H${-w}z`,
  red: (w: number, h: number) =>
    `M${h / 2 - w} ${-h}H${w - h / 2}L${w} 0 ${w - h / 2} ${h}H${h / 2 - w}L${-w} 0z`,
  empty: (w: number, h: number) => `M${-w} ${-h}H${w}V${h}H${-w}z`,
} as const;
</script>

<script lang="ts">
import type { EntryView } from '../engine/board/entries.ts';

/** A log entry with its label and term, centred on the origin. */
interface Props {
  entry: EntryView;
  /** `held` in a log, or `lost` by truncation. */
  state?: 'held' | 'lost';
  /** Whether to draw the ring of a committed entry. */
  isCommitted?: boolean;
  /** Shared-element ID for animation; `from` is the ID of the element that it is copied from. */
  name?: string;
  from?: string | undefined;
}
const { entry, state = 'held', isCommitted = false, name, from }: Props = $props();
const outline = $derived(OUTLINES[entry.tone](WIDTH / 2, HEIGHT / 2));
</script>

<g
  class={['entry', entry.tone, state, { saved: isCommitted, long: entry.text.length > 1 }]}
  data-shared-id={name}
  data-from={from}
>
  {#if state === 'held'}<path class="side" d={outline} transform="translate(0 3)" />{/if}
  <path class="top" d={outline} />
  {#if entry.text}<text class="text" x="-13" y="8" text-anchor="middle">{entry.text}</text>{/if}
  <text
    class="term"
    x={entry.text ? 22 + 4 * Math.min(2, entry.text.length - 1) : 0}
    y="7"
    text-anchor="middle"
  >
    {entry.term}
  </text>
</g>

<style>
path {
  stroke-width: 1.4;
  stroke-linejoin: round;
}
.entry text {
  fill: var(--on-value);
  font-size: 18px;
  font-weight: 650;
}
.entry .text {
  font-size: 24px;
  font-weight: 750;
}
.entry.long .text {
  font-size: 17px;
}
.blue {
  --face: var(--blue);
  --thick: var(--blue-side);
}
.green {
  --face: var(--green);
  --thick: var(--green-side);
}
.red {
  --face: var(--red);
  --thick: var(--red-side);
}
.empty {
  --face: var(--calm);
  --thick: var(--calm-line);
}
.entry.empty text {
  fill: var(--on-calm);
}
.side {
  fill: var(--thick);
  stroke: var(--thick);
}
.top {
  fill: var(--face);
  stroke: var(--thick);
}
.saved .top {
  stroke: var(--eye);
  stroke-width: 3.5;
}
.lost .top {
  fill: var(--board);
  stroke: var(--danger);
  stroke-width: 2;
  stroke-dasharray: 6 4;
}
.entry.lost text {
  fill: var(--danger-ink);
}
/* The picture is scaled down here, but its text must keep its size. */
@container (max-width: 559px) {
  .entry .term,
  .entry.long .text {
    font-size: calc(12.2px / var(--fit, 1));
  }
  .entry:not(.long) .text {
    font-size: 25px;
  }
}
</style>
