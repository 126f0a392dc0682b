<script lang="ts">
import { scaleLinear } from 'd3-scale';
import { getStage } from '#player/stage-context.ts';
import { formatFraction, isInterleaved } from '../../engine/positions/captions.ts';
import type { positionEngine } from '../../engine/positions/engine.ts';
import { toText } from '../../engine/positions/types.ts';
import { getAuthorStyle } from '../tree/authors.ts';
import TreeNode from '../tree/TreeNode.svelte';
import ReplicaName from './ReplicaName.svelte';

/** Each author's letters at their numbers between 0 and 1, and the merged letters below them. */
const { layout, height }: { layout: 'wide' | 'narrow'; height: number } = $props();
const stage = getStage<typeof positionEngine>();
const { state: current, events } = $derived(stage.frame);
const isWide = $derived(layout === 'wide');
const merged = $derived(events[0]?.kind === 'received' ? current.texts[0]! : []);
const typed = $derived(events[0]?.kind === 'typed' ? events[0] : undefined);

/** Returns the place of a number, in percent of the width. A phone has the names above the axes. */
const getX = $derived(scaleLinear(isWide ? [16, 97] : [2.5, 97.5]));
/** CSS pixels. */
const AXIS_YS = [66, 152, 238] as const;
const radius = $derived(isWide ? 14 : 10);
const place = (fraction: number, axis: number): string =>
  `translate(${getX(fraction)}%, ${AXIS_YS[axis]}px)`;
</script>

<rect class="card" width="100%" {height} rx="4" />
{#if typed}
  {const text = $derived(current.texts[typed.author]!)}
  {const [low, high] = $derived([
    text[typed.at - 1]?.fraction ?? 0,
    text[typed.at + 1]?.fraction ?? 1,
  ])}
  <rect
    class="gap"
    x="{getX(low)}%"
    y={AXIS_YS[typed.author] - 6}
    width="{getX(high) - getX(low)}%"
    height="12"
    data-shared-id="{layout} gap {typed.author}"
  />
{/if}
{#each AXIS_YS as y, axis (axis)}
  <g transform="translate(22 {isWide ? y : y - 44})">
    {#if axis < 2}
      <ReplicaName author={axis} />
    {:else}
      <text class="name" x="-11" y={isWide ? 6 : 18}>Merged</text>
    {/if}
  </g>
  <line class="axis" x1="{getX(0)}%" x2="{getX(1)}%" y1={y} y2={y} />
  {#each [0, 1] as end (end)}
    <line class="axis" x1="{getX(end)}%" x2="{getX(end)}%" y1={y - 6} y2={y + 6} />
    <text class="small" x="{getX(end)}%" y={y + 22}>{end}</text>
  {/each}
{/each}
{#each merged as { id, fraction, author, value }, i (id)}
  <line
    class="drop"
    style={getAuthorStyle(author!)}
    x1="{getX(fraction)}%"
    x2="{getX(fraction)}%"
    y1={AXIS_YS[author!]}
    y2={AXIS_YS[2]}
    data-shared-id="{layout} drop {id}"
  />
  <g style:transform={place(fraction, 2)}>
    <g
      data-shared-id="{layout} merged {id}"
      data-from="{layout} {id}"
      data-stagger={i / (merged.length - 1)}
    >
      <TreeNode label={value} author={author!} {radius} />
    </g>
  </g>
{/each}
{#each current.texts as text, author (author)}
  {#each text.filter((each) => each.author === author) as { id, fraction, value } (id)}
    <g style:transform={place(fraction, author)} style={getAuthorStyle(author)}>
      <g data-shared-id="{layout} {id}">
        <TreeNode
          label={value}
          {author}
          {radius}
          mark={typed?.insertion.character.id === id ? 'current' : null}
        />
        <text class="number mono" y={-radius - 8}>{formatFraction(fraction)}</text>
      </g>
    </g>
  {/each}
{/each}
{#if merged.length > 0}
  <text
    class={['outcome', { wrong: isInterleaved(merged) }]}
    x="{getX(0.5)}%"
    y={height - 14}
    data-shared-id="{layout} outcome"
  >
    {isInterleaved(merged) ? '✕' : '✓'}
    {toText(merged)}
  </text>
{/if}

<style>
.card {
  fill: var(--card);
}
.gap {
  fill: var(--active);
}
.axis {
  stroke: var(--edge);
  stroke-width: 1.5;
}
.drop {
  stroke: var(--own);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
.name {
  font: 800 16px var(--display);
}
.small,
.number,
.outcome {
  text-anchor: middle;
}
.number {
  font-size: 13px;
  fill: var(--own-ink);
  stroke: var(--card);
  stroke-width: 4;
  paint-order: stroke;
}
.outcome {
  font-size: 18px;
  font-weight: 700;
}
</style>
