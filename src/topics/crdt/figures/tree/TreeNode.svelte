<script lang="ts">
import { getAuthorStyle } from './authors.ts';
import type { Mark } from './panel-view.ts';

/** Node of a tree, centred at the origin. Each author has a colour and a shape. */
interface Props {
  label?: string;
  /** Index of the author, 0 or 1. */
  author: number;
  /** Half the height, in CSS pixels. */
  radius: number;
  isDeleted?: boolean;
  mark?: Mark;
}
const { label = '', author, radius, isDeleted = false, mark = null }: Props = $props();
const fontSize = $derived(radius + 3);
</script>

{#snippet outline(name: string, half: number)}
  <rect
    class={name}
    x={-half}
    y={-half}
    width={2 * half}
    height={2 * half}
    rx={author ? 3 : half}
  />
{/snippet}

<g class={{ deleted: isDeleted }} style={getAuthorStyle(author)}>
  <!-- A node keeps its size, so that a mark does not change where its motion starts. -->
  {@render outline(mark ? `ring ${mark}` : 'unmarked', radius + 3)}
  {@render outline('node', radius - 1)}
  {#if label}<text y={fontSize * 0.33} font-size={fontSize}>{label}</text>{/if}
  {#if isDeleted}
    <line x1={-radius * 0.6} x2={radius * 0.6} y1={radius * 0.6} y2={-radius * 0.6} />
  {/if}
</g>

<style>
.node {
  fill: var(--own-wash);
  stroke: var(--own);
  stroke-width: 1.8;
}
text {
  font-weight: 700;
  text-anchor: middle;
  fill: var(--own-ink);
}
.unmarked {
  fill: none;
}
.ring {
  fill: var(--card);
  stroke-width: 1.5;
}
.current {
  fill: var(--active);
  stroke: var(--active-line);
}
.compared {
  stroke: var(--active-line);
  stroke-width: 2.5;
  stroke-dasharray: 4 3;
}
.origin {
  stroke: var(--accent);
  stroke-width: 2;
}
.deleted .node {
  fill: var(--card);
  stroke: var(--danger);
  stroke-dasharray: 3 2;
}
.deleted text {
  fill: var(--danger-ink);
}
line {
  stroke: var(--danger);
  stroke-opacity: 0.55;
  stroke-width: 1.2;
}
</style>
