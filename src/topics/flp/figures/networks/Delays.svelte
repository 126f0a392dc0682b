<script lang="ts">
import Machine from '#drawing/Machine.svelte';
import { isEndless, JITTER_MS, MIN_DELAY_MS, TIE } from '../../engine/networks/network.ts';
import { describeDelays } from './describe.ts';
import { AXIS_MS, type NetworksLayout } from './layout.ts';
import { traceLink, traceVote } from './marks.ts';

/** The four processes with their links, and the range of delays on each kind of link. */
interface Props {
  layout: NetworksLayout;
  diagonalMs: number;
}
const { layout, diagonalMs }: Props = $props();
const { isNarrow, square, axis } = $derived(layout);

/** Width from which the overlap has room for its name. */
const NAMED_OVERLAP = 64;
/** The diagonals' bar is a handle, and so higher than that of the sides. */
const GRIP = 3;

const getX = (addedMs: number): number => axis.x + (addedMs / AXIS_MS) * axis.width;
const width = $derived(getX(JITTER_MS) - axis.x);
const left = $derived(getX(diagonalMs));
const overlap = $derived(getX(JITTER_MS) - left);
const middleY = $derived(axis.diagonalsY + axis.bar / 2);
const gapY = $derived(axis.sidesY + axis.bar);
const link = $derived(traceLink(square.side * Math.SQRT2, diagonalMs * 0.5));
</script>

<g transform="translate({square.x} {square.y})">
  <rect class="sides" width={square.side} height={square.side} />
  {#each [45, -45] as angle (angle)}
    {const half = $derived(square.side / 2)}
    <path class="diagonal" d={link} transform="translate({half} {half}) rotate({angle})" />
  {/each}
  {#each TIE as vote, p (p)}
    <g transform="translate({(p >> 1) * square.side} {(p & 1) * square.side})">
      <Machine width={square.machine} height={square.machine * 1.6}>
        <path fill="var(--{vote ? 'pink' : 'blue'})" d={traceVote(vote, 0, 0.5, 10)} />
      </Machine>
    </g>
  {/each}
</g>

<rect class="track" x={axis.x} y={middleY} width={axis.width} height="6" rx="3" />
{#if isEndless(diagonalMs)}
  <text class="label wrong" x={getX(JITTER_MS) + 8} y={gapY + 11}>no overlap</text>
{:else}
  <rect class="overlap" x={left} y={gapY - 6} width={overlap} height={middleY - gapY} />
  {#if overlap > NAMED_OVERLAP}
    <text class="label on-overlap" x={left + overlap / 2} y={gapY + 14}>overlap</text>
  {/if}
{/if}
<path class="limit" d="M{getX(JITTER_MS)} {axis.sidesY}V{middleY}" />
<rect class="range" x={axis.x} y={axis.sidesY} {width} height={axis.bar} rx="6" />
<text class="label bold middle" x={axis.x + width / 2} y={axis.sidesY + axis.bar / 2 + 5.5}>
  {isNarrow ? 'Sides' : `Sides: ${describeDelays(0)}`}
</text>
<g transform="translate({left} {middleY + GRIP})">
  {const height = $derived(axis.bar + 2 * GRIP)}
  <rect class="handle-side" y={3 - height / 2} {width} {height} rx="8" />
  <rect class="handle" y={-height / 2} {width} {height} rx="8" />
  <path class="arrows" d="M12-5l-5 5 5 5M{width - 12}-5l5 5-5 5" />
  <text class="label on-handle" x={width / 2} y="5.5">
    {isNarrow ? 'Diagonals' : `Diagonals: ${describeDelays(diagonalMs)}`}
  </text>
</g>
<!-- A wide picture has the numbers on its bars. -->
{#each isNarrow ? [0, JITTER_MS, 2 * JITTER_MS] : [] as ms (ms)}
  <text class={['label soft', { middle: ms > 0 }]} x={getX(ms)} y={middleY + axis.bar / 2 + 25}>
    {MIN_DELAY_MS + ms} ms
  </text>
{/each}

<style>
.sides,
.diagonal,
.limit,
.arrows {
  fill: none;
  stroke-linecap: round;
  stroke-linejoin: round;
}
.sides {
  stroke: var(--field-line);
  stroke-width: 3;
}
.diagonal {
  stroke: var(--accent);
  stroke-width: 2.4;
}
.track {
  fill: var(--rule);
}
.limit {
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
.range {
  fill: var(--tint);
  stroke: var(--field-line);
}
.overlap {
  fill: var(--active);
}
.handle {
  fill: var(--accent);
}
.handle-side {
  fill: color-mix(in oklab, var(--accent) 65%, black);
}
.arrows {
  stroke: var(--on-accent);
  stroke-width: 2.2;
}
.middle,
.on-overlap,
.on-handle {
  text-anchor: middle;
}
.on-overlap {
  fill: var(--on-active);
}
.on-handle {
  fill: var(--on-accent);
  font-weight: 700;
}
</style>
