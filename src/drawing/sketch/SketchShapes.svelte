<script lang="ts" generics="Data">
import type { Snippet } from 'svelte';
import { PAINTS, type Paint } from '../paints.ts';
import { type Layout, SKETCH_WIDTH, stretch } from './layouts.ts';
import SketchMark from './SketchMark.svelte';
import SketchText from './SketchText.svelte';
import { type Shape, ungroup } from './shapes.ts';
import { getStroke } from './stroke.ts';

/** Draws the shapes of one layout, the first at the back. */
interface Props {
  shapes: readonly Shape[];
  layout: Layout;
  symbol?: Snippet<[data: Data]> | undefined;
}
const { shapes, layout, symbol }: Props = $props();
const markerId = $props.id();

const CORNER_RADIUS = { normal: 4, round: 18 } as const;
/** A round shape up to this height has no straight sides. */
const MAX_PILL_HEIGHT = 44;

function getRadius(height: number, isRound = false): number {
  if (!isRound) return Math.min(height / 2, CORNER_RADIUS.normal);
  return height <= MAX_PILL_HEIGHT ? height / 2 : CORNER_RADIUS.round;
}

/** Shapes of the last frame by their content. Svelte skips a shape that keeps its object. */
let drawn = new Map<string, Shape>();
const byKey = $derived.by(() => {
  const contents = shapes.map((shape) => [JSON.stringify(shape), shape] as const);
  drawn = new Map(contents.map(([json, shape]) => [json, drawn.get(json) ?? shape]));
  return new Map([...drawn].map(([json, shape]) => [shape.id ?? json, shape]));
});

const toX = (units: number): string => stretch(units, layout);
const getMotion = ({ id, from, to, route, enters }: Shape) =>
  id
    ? {
        'data-shared-id': `${layout} ${id}`,
        'data-from': from && `${layout} ${from}`,
        'data-to': to && `${layout} ${to}`,
        'data-route': route,
        'data-enter': enters,
      }
    : {};
const getPart = ({ id, part = id }: Shape): string | undefined =>
  part === false ? undefined : part;

/** Paints of all arrows so far. An arrow that fades out still needs its head. */
const seenHeads = new Set<Paint>();
const heads = $derived.by(() => {
  for (const { kind, paint = 'plain' } of ungroup(shapes))
    if (kind === 'arrow') seenHeads.add(paint);
  return [...seenHeads];
});
</script>

{#snippet draw(shape: Shape)}
  {const paint = $derived(shape.paint ?? 'plain')}
  {const colours = $derived(PAINTS[paint])}
  {const motion = $derived({ ...getMotion(shape), 'data-part': getPart(shape) })}
  {#if shape.kind === 'group'}
    <g {...motion}>
      {#each shape.shapes as part, i (i)}{@render draw(part)}{/each}
    </g>
  {:else if shape.kind === 'label'}
    <g {...motion}><SketchText block={shape} {layout} colour={colours.label} /></g>
  {:else if shape.kind === 'card' || shape.kind === 'rectangle'}
    {const { x, y, width, height } = $derived(shape.box)}
    {const rx = $derived(getRadius(height, shape.isRound))}
    {const rect = $derived({ ...getStroke(shape), x: toX(x), y, width: toX(width), height, rx })}
    {#if shape.kind === 'card'}
      <g {...motion}>
        <rect {...rect} style:fill={colours.fill} />
        <SketchText block={shape} {layout} colour={colours.ink} />
      </g>
    {:else}
      <rect {...motion} {...rect} style:fill={colours.fill} />
    {/if}
  {:else if shape.kind === 'line' || shape.kind === 'arrow'}
    <line
      {...motion}
      {...getStroke(shape)}
      x1={toX(shape.start[0])}
      y1={shape.start[1]}
      x2={toX(shape.end[0])}
      y2={shape.end[1]}
      marker-end={shape.kind === 'arrow' ? `url(#${markerId}-${paint})` : undefined}
    />
  {:else if shape.kind === 'curve' || shape.kind === 'shade'}
    <!-- Path data has no percentages, so a viewBox stretches it horizontally. -->
    <svg
      viewBox="0 0 {SKETCH_WIDTH[layout]} 1"
      height="1"
      preserveAspectRatio="none"
      overflow="visible"
    >
      <g transform={shape.isTurned ? 'matrix(0 1 1 0 0 0)' : undefined}>
        {#if shape.kind === 'curve'}
          <path
            {...motion}
            {...getStroke(shape)}
            d={shape.path}
            fill="none"
            vector-effect="non-scaling-stroke"
          />
        {:else}
          <path
            {...motion}
            d={shape.path}
            fill-opacity={shape.opacity ?? 0.75}
            style:fill={colours.area ?? colours.fill}
          />
        {/if}
      </g>
    </svg>
  {:else if 'at' in shape}
    <svg x={toX(shape.at[0])} y={shape.at[1]} overflow="visible">
      <g {...motion}>
        {#if shape.kind === 'symbol'}
          {@render symbol?.(shape.data as Data)}
        {:else}
          <SketchMark mark={shape} />
        {/if}
      </g>
    </svg>
  {/if}
{/snippet}

{#each heads as paint (paint)}
  <marker id="{markerId}-{paint}" orient="auto" markerUnits="userSpaceOnUse" overflow="visible">
    <path d="M2 0-7-4.5v9z" style:fill={PAINTS[paint].line} />
  </marker>
{/each}
{#each byKey as [key, shape] (key)}{@render draw(shape)}{/each}
