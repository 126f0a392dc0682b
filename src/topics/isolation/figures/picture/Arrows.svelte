<script lang="ts">
import SharedElement from '#drawing/SharedElement.svelte';
import type { ArrowsLayout } from './arrows-layout.ts';
import { GUTTER, type Layout } from './layout.ts';

/** Labelled arrows between statements, in the gutter beside them. */
interface Props extends ArrowsLayout {
  layout: Layout;
  /** Prefix of the shared IDs. */
  name: string;
}
const { shapes, outlines, layout, name }: Props = $props();
const gutter = $derived(GUTTER[layout]);
const edges = $derived({ left: `${gutter.x}%`, right: `${gutter.x + gutter.width}%` });
const INWARD = { left: 1, right: -1 };
</script>

{#each outlines as [id, { x, y, width, height }] (id)}
  <SharedElement name="{name} outline {id}" x="{x}%" {y}>
    <rect class="outline" width="{width}%" {height} rx="3" />
  </SharedElement>
{/each}
<!-- A path cannot morph, so one that changes gets a new shared ID and fades in. -->
{#each shapes as { id, arrow, head, path } (id + path)}
  <SharedElement name="{name} arrow {id} {path}" x={0} y={0}>
    <g class={['arrow', arrow.kind, { critical: arrow.isCritical }]} data-arrow={id}>
      <svg
        x={edges.left}
        width="{gutter.width}%"
        height="100"
        viewBox="0 0 100 100"
        preserveAspectRatio="none"
        overflow="visible"
      >
        <path class="halo" d={path} vector-effect="non-scaling-stroke" />
        <path class="shaft" d={path} vector-effect="non-scaling-stroke" />
      </svg>
      <svg x={edges[head.side]} y={head.y} overflow="visible">
        <path class="head" d="M0 0l{11 * INWARD[head.side]} -5.5v11z" />
      </svg>
    </g>
  </SharedElement>
{/each}
{#each shapes as { id, arrow, label, labelWidthEm, tail } (id)}
  {const centre = $derived(INWARD[tail.side] * (labelWidthEm / 2 - 0.2))}
  <SharedElement name="{name} label {id}" x={edges[tail.side]} y={tail.y}>
    <g class={['tag', { critical: arrow.isCritical }]}>
      <rect
        x="{centre - labelWidthEm / 2}em"
        y={0.5 - tail.height / 2}
        width="{labelWidthEm}em"
        height={tail.height - 1}
        rx="5"
      />
      {#each label as line, i (i)}
        <text x="{centre}em" y="{0.3 + i - (label.length - 1) / 2}em">{line}</text>
      {/each}
    </g>
  </SharedElement>
{/each}

<style>
g {
  --line: var(--ink);
}
.critical {
  --line: var(--danger);
}
.outline {
  fill: none;
  stroke: var(--danger);
  stroke-width: 1.25;
}
.halo {
  fill: none;
  stroke: var(--board);
  stroke-width: 7;
}
.shaft {
  fill: none;
  stroke: var(--line);
  stroke-width: 1.5;
}
.critical .shaft {
  stroke-width: 3;
}
.wait .shaft {
  stroke-dasharray: 5 3;
}
.head {
  fill: var(--line);
}
.tag > * {
  font-size: max(12px, var(--min-font, 0px));
}
@container (min-width: 850px) {
  .tag > * {
    font-size: max(13.5px, var(--min-font, 0px));
  }
}
.tag rect {
  fill: var(--card);
  stroke: var(--line);
}
text {
  font-weight: 700;
  text-anchor: middle;
}
.critical rect {
  fill: var(--danger);
}
.critical text {
  fill: var(--on-danger);
}
</style>
