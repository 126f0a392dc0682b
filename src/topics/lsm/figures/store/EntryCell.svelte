<script lang="ts">
import { DOT } from '#drawing/dot.ts';
import { toPercent } from '#drawing/percent.ts';
import { formatKey, formatValue, nameEntry } from '../../engine/sim/phrases.ts';
import type { SimConfig } from '../../engine/sim/types.ts';
import type { PlacedCell } from './layout.ts';

/** One entry: its key and value, or “del” for a tombstone, above a dot for each write to disk. */
interface Props {
  cell: Omit<PlacedCell, 'x'>;
  config: SimConfig;
  /** Centre and width, as fractions of the picture's width. */
  x?: number;
  width: number;
  height: number;
  hasDots: boolean;
  /** Name of the cell's row. A sentence marks all copies as `c=40`, or this one as `L1 c=40`. */
  place: string;
  /** Whether the key is shown even if the cell is narrow, since it has no column. */
  isNamed?: boolean;
  /** Whether the cell is too narrow for text and dots. */
  isBare?: boolean;
}
const {
  cell,
  config,
  x = 0,
  width,
  height,
  hasDots,
  place,
  isNamed = false,
  isBare = false,
}: Props = $props();
const { entry, tone, isInSnapshot, text } = $derived(cell);

const MAX_DOTS = 6;
const DOT_PITCH_PX = 6;
/** Least heights of a cell with dots, and of one with a number in their place. */
const MIN_HEIGHT_PX = { dots: 23, number: 28 };

const writes = $derived(
  hasDots && !isBare && height >= MIN_HEIGHT_PX.dots ? (entry.writes ?? 0) : 0,
);
const hasNumber = $derived(writes > MAX_DOTS && height >= MIN_HEIGHT_PX.number);
const dots = $derived.by(() => {
  const length = (Math.min(writes, MAX_DOTS) - 1) * DOT_PITCH_PX;
  const start = `M${-length / 2} ${height - (height > 30 ? 7 : 4.5)}`;
  // Without room for the number, the dots run together.
  if (writes > MAX_DOTS) return `${start}h${length}`;
  return `${start}${DOT}${`m${DOT_PITCH_PX} 0${DOT}`.repeat(Math.max(0, writes - 1))}`;
});
const key = $derived(formatKey(config, entry.key));
const value = $derived(text?.value ?? (entry.type === 'put' ? formatValue(config, entry) : 'del'));
const [left, right] = $derived([toPercent(-width / 2), toPercent(width / 2)]);
</script>

<svg
  class={[
    'cell',
    tone,
    { tombstone: entry.type === 'delete', seen: isInSnapshot, named: isNamed || text },
  ]}
  data-key={key}
  data-part="{key}={value}, {place} {key}={value}"
  data-part-of={place}
  x={toPercent(x)}
  y="3"
  overflow="visible"
>
  {#if text}<title>{nameEntry(config, entry)}</title>{/if}
  <rect x={left} width={toPercent(width)} {height} rx="3" />
  {#if !isBare}<text
      class={{ long: !text && value.length > 2 }}
      style:font-size={text && `${text.fontPx}px`}
      y={height / 2 + (writes === 0 ? 4.5 : hasNumber ? -1.5 : 1.5)}
    >
      <tspan class="letter">{`${text?.key ?? key} `}</tspan>{value}
    </text>{/if}
  {#if hasNumber}
    <text class="writes" y={height - 3}>×{writes}</text>
  {:else if writes > 0}
    <path class="dots" d={dots} vector-effect="non-scaling-stroke" />
  {/if}
  {#if tone === 'dropped' || tone === 'skipped'}<line
      x1={left}
      y1={height - 2}
      x2={right}
      y2="2"
    />{/if}
</svg>

<style>
.cell {
  --face: var(--calm);
  --on-face: var(--on-calm);
}
.output {
  --face: color-mix(in oklab, var(--green) 80%, var(--card));
  --on-face: var(--on-value);
}
.current {
  --face: var(--active);
  --on-face: var(--on-active);
}
.stalled {
  --face: var(--card);
  --on-face: var(--danger-ink);
}
.found {
  --face: var(--fresh);
  --on-face: var(--on-fresh);
}
.tombstone {
  --face: var(--danger);
  --on-face: var(--on-danger);
}
.cell:is(.copied, .dropped, .skipped) {
  --face: none;
  --on-face: var(--soft);
}
.tombstone:is(.copied, .dropped, .skipped) {
  --on-face: var(--danger-ink);
}
rect {
  fill: var(--face);
}
.copied rect {
  stroke: var(--on-face);
  stroke-dasharray: 3 2;
}
.seen rect {
  stroke: var(--accent);
  stroke-width: 2.5;
}
.stalled rect {
  stroke: var(--danger);
  stroke-width: 2;
}
:is(.current, .found.tombstone) rect {
  stroke: var(--ink);
  stroke-width: 2;
}
text {
  font-size: 13px;
  text-anchor: middle;
  fill: var(--on-face);
}
.long,
.writes {
  font-size: 12px;
  letter-spacing: -0.05em;
}
:global([data-min-font] .crowded) .long {
  scale: 0.82 1;
}
.writes,
.letter {
  font-weight: 700;
}
.cell:not(.named) .letter {
  display: none;
}
.dots {
  stroke: var(--on-face);
  stroke-width: 3;
  stroke-linecap: round;
  scale: 0.62 1;
}
line {
  stroke: var(--danger-ink);
  stroke-width: 1.5;
}
.skipped line {
  stroke: var(--soft);
  stroke-width: 1;
}
/* One em is the least width of the whole axis; see `KeyAxisStage`. */
@container sheet (min-width: 1.9em) {
  .cell:not(.named) .letter {
    display: inline;
  }
  text:not(.writes) {
    font-size: 14px;
    letter-spacing: 0;
  }
  .dots {
    stroke-width: 4.2;
    scale: none;
  }
}
</style>
