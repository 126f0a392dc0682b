<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { shareUnchanged } from '#drawing/share-unchanged.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import Arrow from '../Arrow.svelte';
import Glyph from '../Glyph.svelte';
import { getValencyColours, getValencyStyle } from '../valency-style.ts';
import type { GraphView } from './graph-view.ts';
import type { Preview } from './reach.ts';

/** Regions, edges and nodes of a configuration graph. */
const props: { view: GraphView; preview: Preview | null } = $props();
let previous: GraphView | undefined;
/** Svelte skips the parts that are the same objects as before, which in a step are most. */
const getView = hold(() => {
  previous = shareUnchanged(props.view, previous);
  return previous;
});
const view = $derived(getView());
/** Only the marker moves with the message. The graph changes when that has arrived. */
const marker = $derived(props.view.current);
const { current } = $derived(view);
const { preview } = $derived(props);
const isDimmed = (id: string): boolean => preview !== null && !preview.reachable.has(id);
/** Position up to which a bivalent run has explored the graph. A slide fades what lies beyond it. */
const frontier = $derived(
  current.valency === 'bivalent' ? Math.max(current.x, ...view.next.map(({ to }) => to.x)) : 1,
);
</script>

{#each view.regions as { id, x, y, width, height, valency } (id)}
  <rect
    class="region"
    style={getValencyStyle(valency)}
    x={toPercent(x)}
    y={toPercent(y)}
    width={toPercent(width)}
    height={toPercent(height)}
    rx="4"
  />
{/each}
{#each view.edges as { from, to, kind }, i (i)}
  <line
    class={[
      `edge-${kind}`,
      { dimmed: isDimmed(from.id) || isDimmed(to.id), ahead: to.x > frontier },
    ]}
    x1={toPercent(from.x)}
    y1={toPercent(from.y)}
    x2={toPercent(to.x)}
    y2={toPercent(to.y)}
  />
{/each}
{#each preview ? [] : view.next as { to, valency }, slot (slot)}
  <Arrow from={current} {to} tone={getValencyColours(valency).line} gap={11} isStrong />
{/each}
{#each view.regions as { id, x, y, valency, title, note } (id)}
  <svg x={toPercent(x)} y={toPercent(y)} overflow="visible">
    <g style={getValencyStyle(valency)} data-shared-id="region {id}">
      <text class="halo" x="8" y="18">
        <tspan class="title">{title}</tspan>
        <tspan class="note" dx="5">{note}</tspan>
      </text>
    </g>
  </svg>
{/each}
{#each view.nodes as { id, x, y, valency } (id)}
  {#if id !== current.id || id !== marker.id}
    <svg x={toPercent(x)} y={toPercent(y)} overflow="visible">
      {#if id === preview?.id}<circle class="pointed" r="14" />{/if}
      <g class={{ dimmed: isDimmed(id), ahead: x > frontier }}>
        <Glyph {valency} x={0} y={0} r={8} />
      </g>
    </svg>
  {/if}
{/each}
{#each preview ? [] : view.notes as { id, text, x, y }, slot (slot)}
  <svg x={toPercent(x)} y={toPercent(y)} overflow="visible">
    <text class="event" y="4" text-anchor="middle" data-shared-id="note {id}">{text}</text>
  </svg>
{/each}
<svg x={toPercent(marker.x)} y={toPercent(marker.y)} overflow="visible">
  <g data-shared-id="current" class={{ dimmed: isDimmed(marker.id) }}>
    <circle class="current" r="16" />
    <Glyph valency={current.valency} x={0} y={0} r={10} />
  </g>
</svg>

<style>
.region {
  fill: var(--wash);
}
line {
  stroke: var(--edge);
  stroke-opacity: 0.55;
}
.edge-choice {
  stroke-dasharray: 4 3;
}
.edge-gone {
  stroke: var(--danger);
  stroke-opacity: 0.7;
  stroke-dasharray: 1.5 3;
}
.edge-run {
  stroke: var(--accent);
  stroke-opacity: 1;
  stroke-width: 4;
}
.dimmed,
:global([data-min-font] .graph.small) .ahead {
  opacity: 0.15;
}
.pointed {
  fill: var(--card);
  stroke: var(--accent);
  stroke-width: 3;
}
.halo {
  stroke: var(--wash);
  stroke-width: 4px;
  paint-order: stroke;
}
.title {
  fill: var(--text);
  font: 700 16px var(--display);
}
.note {
  fill: var(--soft);
  font-size: 12.5px;
}
.event {
  stroke: var(--card);
  stroke-width: 5px;
  stroke-linejoin: round;
  paint-order: stroke;
  fill: var(--accent);
  font-size: 12px;
  font-weight: 700;
}
.current {
  fill: var(--active);
  stroke: var(--active-line);
  stroke-width: 1.5;
}
@container (max-width: 659px) {
  .note,
  .event {
    display: none;
  }
  .title {
    font-size: 14px;
  }
}
</style>
