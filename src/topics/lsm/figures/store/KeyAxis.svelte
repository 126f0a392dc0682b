<script lang="ts">
import { toPercent } from '#drawing/percent.ts';
import { AXIS_LINE_PX, isShown, type Layout } from './layout.ts';

/** The names of a layout's columns. */
const { layout, marked }: { layout: Layout; marked: readonly (number | null)[] } = $props();
const letterWidth = $derived(layout.zoom === 'overview' ? 12 : 22);
const hasTwoLines = $derived(layout.columns.some(({ label }) => label?.line));
</script>

<text class="small" x="-9" y={layout.top - 8} text-anchor="end">Key</text>
{#each layout.columns as { key, name, label, left, right } (key)}
  {const centre = $derived((left + right) / 2)}
  {#if isShown({ x: centre }) && label?.text !== ''}
    {const isMarked = $derived(marked.includes(key))}
    {const y = $derived(layout.axisY + (hasTwoLines ? 14 + label!.line * AXIS_LINE_PX : 17))}
    {#if hasTwoLines && label!.line === 0}
      <line x1={toPercent(centre)} x2={toPercent(centre)} y1={y + 4} y2={layout.top - 4} />
    {/if}
    <svg x={toPercent(label?.x ?? centre)} overflow="visible">
      {#if isMarked}
        <rect
          x={label ? toPercent(-label.width / 2) : -letterWidth / 2}
          y={y - (hasTwoLines ? 12 : 16)}
          width={label ? toPercent(label.width) : letterWidth}
          height={hasTwoLines ? 16 : 22}
          rx="5"
        />
      {/if}
      <text
        class={['key', { marked: isMarked, mono: !label }]}
        style:font-size={label && `${label.fontPx}px`}
        {y}
      >
        {label?.text ?? name}
      </text>
    </svg>
  {/if}
{/each}

<style>
.key {
  font-size: 14px;
  font-weight: 700;
  text-anchor: middle;
}
line {
  stroke: var(--rule);
}
rect {
  fill: var(--accent);
}
.marked {
  fill: var(--on-accent);
}
</style>
