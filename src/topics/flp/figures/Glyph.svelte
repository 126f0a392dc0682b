<script lang="ts">
import type { Valency } from '../engine/valency.ts';

/** Valency symbol: a disc for 0, a square for 1, a two-coloured diamond for both. */
interface Props {
  valency: Valency | null;
  x: number;
  y: number;
  /** Radius, in SVG units. */
  r?: number;
}
const { valency, x, y, r = 9 }: Props = $props();
const left = $derived(`M${x} ${y - r * 1.2}L${x - r * 1.2} ${y}L${x} ${y + r * 1.2}Z`);
const right = $derived(`M${x} ${y - r * 1.2}L${x + r * 1.2} ${y}L${x} ${y + r * 1.2}Z`);
</script>

{#if valency === 'zero'}
  <circle class="zero" cx={x} cy={y} {r} />
  <text class="digit value" {x} y={y + 4.3}>0</text>
{:else if valency === 'one'}
  <rect class="one" x={x - r * 0.92} y={y - r * 0.92} width={r * 1.84} height={r * 1.84} rx="1.5" />
  <text class="digit value" {x} y={y + 4.3}>1</text>
{:else if valency === 'bivalent' || valency === 'conflicted'}
  <path class="half-zero" d={left} />
  <path class="half-one" d={right} />
  <path
    class={['rim', { conflict: valency === 'conflicted' }]}
    d="M{x} {y - r * 1.2}L{x - r * 1.2} {y}L{x} {y + r * 1.2}L{x + r * 1.2} {y}Z"
  />
  {#if valency === 'conflicted'}<path
      class="bolt"
      d="M{x + 2} {y - r * 1.5}l-4 {r * 1.3}h4.5l-4.5 {r * 1.5}"
    />{/if}
{:else if valency === null}
  <circle class="unknown" cx={x} cy={y} {r} />
{:else}
  <circle class={['blocked', { open: valency === 'open' }]} cx={x} cy={y} {r} />
  {#if valency === 'open'}<text class="digit" {x} y={y + 4.3}>?</text>{:else}<path
      class="bar"
      d="M{x - r * 0.45} {y}h{r * 0.9}"
    />{/if}
{/if}

<style>
.zero {
  fill: var(--blue);
  stroke: var(--a);
  stroke-width: 1.5;
}
.one {
  fill: var(--pink);
  stroke: var(--b);
  stroke-width: 1.5;
}
.half-zero {
  fill: var(--blue);
}
.half-one {
  fill: var(--pink);
}
.rim {
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.3;
  stroke-linejoin: round;
}
.conflict,
.bolt {
  stroke: var(--danger);
}
.bolt {
  fill: none;
  stroke-width: 2.2;
  paint-order: stroke;
}
.unknown,
.blocked {
  fill: var(--well);
  stroke: var(--edge);
  stroke-width: 1.3;
}
.open {
  stroke-dasharray: 2.5 2.5;
}
.bar {
  stroke: var(--ink);
  stroke-width: 2;
}
.digit {
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
  fill: var(--ink);
}
.value {
  fill: var(--on-value);
}
</style>
