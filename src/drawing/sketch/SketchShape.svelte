<script lang="ts">
import { PAINTS } from '../paints.ts';
import { toPercent } from '../percent.ts';
import LetteredMachine from './LetteredMachine.svelte';
import { type Layout, type Shape, SKETCH_WIDTH } from './sketch.ts';

interface Props {
  shape: Shape;
  layout: Layout;
}
const { shape, layout }: Props = $props();
const markerId = $props.id();

const LINE_HEIGHT_PX = 17;
const SIGNS = {
  equal: 'M-4-2h8M-4 2h8',
  unequal: 'M-4-2h8M-4 2h8M2-5-2 5',
  cross: 'M-3-3 3 3M3-3-3 3',
  lock: 'M-3-.5h6v4h-6zM-2-.5v-2a2 2 0 0 1 4 0v2',
};

const toX = (units: number): string => toPercent(units / SKETCH_WIDTH[layout]);
const colours = $derived(PAINTS[shape.paint ?? 'plain']);
const motion = $derived({
  'data-shared-id': shape.id && `${layout} ${shape.id}`,
  'data-from': shape.from && `${layout} ${shape.from}`,
  'data-route': shape.route,
});
const outline = $derived({
  style: `stroke: ${colours.line}`,
  'stroke-width': shape.isBold ? 2 : 1,
  'stroke-dasharray': shape.isDashed ? '4 3' : undefined,
});
</script>

{#if shape.kind === 'label'}
  <text
    {...motion}
    class:bold={shape.isBold}
    class:mono={shape.isMono}
    x={toX(shape.at[0])}
    y={shape.at[1]}
    dy="0.35em"
    text-anchor={shape.anchor ?? 'middle'}
    style:fill={colours.label}
  >
    {shape.text}
  </text>
{:else if shape.kind === 'card'}
  {@const [x, y] = shape.at}
  {@const [width, height] = shape.size}
  <g {...motion}>
    <rect
      {...outline}
      x={toX(x - width / 2)}
      y={y - height / 2}
      width={toX(width)}
      {height}
      rx={shape.isRound ? height / 2 : 4}
      style:fill={colours.fill}
    />
    {#each shape.lines as text, row (row)}
      <text
        class:bold={shape.isBold && (row === 0 || shape.isMono)}
        class:mono={shape.isMono}
        x={toX(x)}
        y={y + (row - (shape.lines.length - 1) / 2) * LINE_HEIGHT_PX}
        dy="0.35em"
        text-anchor="middle"
        text-decoration={shape.isStruck ? 'line-through' : undefined}
        style:fill={colours.ink}
      >
        {text}
      </text>
    {/each}
  </g>
{:else if shape.kind === 'box' || shape.kind === 'loop'}
  <rect
    {...motion}
    {...outline}
    x={toX(shape.at[0])}
    y={shape.at[1]}
    width={toX(shape.size[0])}
    height={shape.size[1]}
    rx={shape.kind === 'loop' ? 18 : 4}
    style:fill={shape.kind === 'loop' ? 'none' : colours.fill}
  />
{:else if shape.kind === 'line' || shape.kind === 'arrow'}
  {#if shape.kind === 'arrow'}
    <marker id={markerId} orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
      <path d="M2 0-7-4.5v9z" style:fill={colours.line} />
    </marker>
  {/if}
  <line
    {...motion}
    {...outline}
    x1={toX(shape.at[0])}
    y1={shape.at[1]}
    x2={toX(shape.to[0])}
    y2={shape.to[1]}
    marker-end={shape.kind === 'arrow' ? `url(#${markerId})` : undefined}
  />
{:else if shape.kind === 'curve' || shape.kind === 'shade'}
  <!-- Path data has no percentages, so a viewBox stretches it horizontally. -->
  <svg
    viewBox="0 0 {SKETCH_WIDTH[layout]} 1"
    height="1"
    preserveAspectRatio="none"
    overflow="visible"
  >
    {#if shape.kind === 'curve'}
      <path
        {...motion}
        {...outline}
        d={shape.path}
        fill="none"
        vector-effect="non-scaling-stroke"
      />
    {:else}
      <path
        {...motion}
        d={shape.path}
        fill-opacity="0.75"
        style:fill={colours.area ?? colours.fill}
      />
    {/if}
  </svg>
{:else if shape.kind === 'machine' || shape.kind === 'badge'}
  <svg x={toX(shape.at[0])} y={shape.at[1]} overflow="visible">
    <g {...motion}>
      {#if shape.kind === 'machine'}
        <LetteredMachine name={shape.name} paint={shape.paint ?? 'plain'} />
      {:else}
        <circle r="8" style:fill={colours.line} />
        <path d={SIGNS[shape.sign]} style:stroke="var(--eye)" stroke-width="1.5" />
      {/if}
    </g>
  </svg>
{/if}

<style>
text {
  font-size: 13px;
}
@container (max-width: 679px) {
  text {
    font-size: 12px;
  }
}
</style>
