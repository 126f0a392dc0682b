<script lang="ts">
import { formatCount } from '#core/format.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import { layOutLayers } from './layout.ts';
import { isMatch, type Search } from './model.ts';

/** The layers, and the search's route down through them. A phone crops their sides. */
const { search }: { search: Search } = $props();
const { layers, neighbours, route, query } = $derived(layOutLayers(search));

/** Distance from the centre up to which a phone shows a row's label in full. */
const NARROW_REACH = 150;
</script>

{#each layers as { top, height }, layer (layer)}
  <rect class="well" y={top + 1} width="100%" height={height - 2} rx="4" />
{/each}
<svg height="312" overflow="hidden">
  <svg x="50%" overflow="visible">
    <path class="links" d={layers.map(({ links }) => links).join('')} />
    <path class="links near" d={neighbours} />
    <path class="route" d={route} />
    {#each layers as { rows }, layer (layer)}
      {#each rows as { id, x, y, state, radius, isLabelled } (id)}
        <g transform="translate({x} {y})">
          <g class={state} data-shared-id={isLabelled ? `row ${id}` : undefined}>
            <rect
              class={['row', { match: isMatch(id) }]}
              x={-radius}
              y={-radius}
              width={2 * radius}
              height={2 * radius}
              rx={isMatch(id) ? 0 : radius}
            />
            {#if isLabelled}<text class={{ 'is-wide-only': Math.abs(x) > NARROW_REACH }} y="4.5">
                {id}
              </text>{/if}
          </g>
        </g>
      {/each}
    {/each}
    <SharedElement name="query" x={query.x} y={query.y}>
      <path class="query" d="M-6-6 6 6M6-6-6 6" />
      <text class="query-name" x="26" y="-1">query</text>
    </SharedElement>
  </svg>
</svg>
{#each layers as { top, rows, isCurrent }, layer (layer)}
  <rect class="well" y={top + 1} width="52" height="13" rx="4" />
  <text class={['layer', { soft: !isCurrent }]} data-shared-id="layer {layer}" x="4" y={top + 12}>
    Layer {layer}<tspan class="is-wide-only">: {formatCount(rows.length, 'row')}</tspan>
  </text>
{/each}

<style>
path {
  fill: none;
}
.links {
  stroke: var(--edge);
  stroke-opacity: 0.45;
}
.near {
  stroke: var(--ink);
  stroke-opacity: 1;
  stroke-width: 1.5;
}
.route,
.query {
  stroke: var(--accent);
  stroke-width: 3;
}
.route {
  stroke-dasharray: 4 3;
}
.row {
  fill: var(--row-fill, var(--card));
  stroke: var(--edge);
}
.match {
  stroke: var(--ink);
  stroke-width: 2;
}
text {
  fill: var(--row-ink, var(--ink));
  font-size: 12px;
  font-weight: 700;
  text-anchor: middle;
}
text.query-name {
  fill: var(--accent);
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 3;
}
.layer {
  text-anchor: start;
}
.current {
  --row-fill: var(--active);
  --row-ink: var(--on-active);
}
.candidate {
  --row-fill: var(--calm);
  --row-ink: var(--on-calm);
}
.returned {
  --row-fill: var(--fresh);
  --row-ink: var(--on-fresh);
}
.missed {
  --row-fill: var(--danger);
  --row-ink: var(--on-danger);
}
</style>
