<script lang="ts">
import Glyph from '../Glyph.svelte';
import type { Node } from './parts.ts';

/** A configuration, centred on the origin. */
const { look, r, name, isFaint, isContradiction }: Node = $props();

/** Radius at which a symbol's digit has its natural size. */
const SYMBOL_RADIUS = 10;
const RING_GAP = 6;
const MAX_SMALL_RADIUS = 16;
</script>

{#if isContradiction}<circle class="impossible" r={r + RING_GAP} />{/if}
{#if look === 'plain'}
  <circle class={['plain', { faint: isFaint }]} {r} />
  {#if name}<text class={{ large: r > MAX_SMALL_RADIUS }} y="0.35em">{name}</text>{/if}
{:else}
  <g transform="scale({r / SYMBOL_RADIUS})" opacity={isFaint ? 0.3 : 1}>
    <Glyph valency={look === 'unknown' ? 'open' : look} x={0} y={0} r={SYMBOL_RADIUS} />
  </g>
{/if}

<style>
text {
  font-size: max(13px, var(--min-font, 0px));
  font-weight: 700;
  text-anchor: middle;
}
.large {
  font-size: max(16px, var(--min-font, 0px));
}
.plain {
  fill: var(--card);
  stroke: var(--ink);
  stroke-width: 1.5;
}
.faint {
  stroke: var(--rule);
}
.impossible {
  fill: var(--card);
  stroke: var(--danger);
  stroke-width: 3;
}
</style>
