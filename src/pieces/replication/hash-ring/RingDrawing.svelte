<script lang="ts">
import { PAINTS } from '#drawing/paints.ts';
import type { Layout } from '#drawing/sketch/layouts.ts';
import SketchMark from '#drawing/sketch/SketchMark.svelte';
import { KEY_LABELS, KEYS, listArcs, SERVER_NAMES } from './ring.ts';
import {
  BAND_PX,
  measureWalk,
  placeKey,
  placeMachine,
  placeRing,
  SERVER_PAINTS,
  summarize,
  toOffset,
  traceArc,
  traceShare,
} from './ring-layout.ts';
import { getMoves, getRing, listServers, MOVABLE_SERVER, type RingState } from './state.ts';

/** The ring with its servers and keys, and the walk of a lookup. */
interface Props {
  shown: RingState;
  layout: Layout;
  /** Part of the walk that is drawn, from 0 to 1. */
  progress: number;
}
const { shown, layout, progress }: Props = $props();

const ring = $derived(getRing(shown));
const { x, y, radius } = $derived(placeRing(shown, layout));
const inner = $derived(radius - BAND_PX / 2);
const outer = $derived(radius + BAND_PX / 2);
const moved = $derived(shown.focus === 'moves' ? getMoves(shown).onRing : []);
const walk = $derived(measureWalk(shown));
const hasMachines = $derived(shown.pointCount === 1);
</script>

{#snippet clockwise(start: number, length: number, colour: string, width: number)}
  <path
    d={traceArc(start, length, inner - 10)}
    fill="none"
    style:stroke={colour}
    stroke-width={width}
  />
  <path
    d="M3 0-7-5v10z"
    transform="rotate({(start + length) * 3.6}) translate(0 {10 - inner})"
    style:fill={colour}
  />
{/snippet}

<svg {x} {y} overflow="visible" text-anchor="middle">
  {#each listServers(shown) as server (server)}
    {const { fill, line } = $derived(PAINTS[SERVER_PAINTS[server]!])}
    <path
      d={traceShare(ring, server, radius)}
      fill="none"
      stroke-width={BAND_PX}
      style:stroke={fill}
    />
    <path
      d={traceShare(ring, server, outer + 1)}
      fill="none"
      stroke-width={hasMachines ? 3 : 8}
      style:stroke={line}
    />
  {/each}
  <circle r={inner} fill="none" style:stroke="var(--edge)" />
  <text class="small" y={-outer - 9}>0</text>
  <text class="small" y={outer + 20}>50</text>

  {#each hasMachines ? ring : [] as { server, position } (position)}
    {const paint = $derived(SERVER_PAINTS[server]!)}
    {const isHandle = $derived(shown.handles.length > 0 && server === MOVABLE_SERVER)}
    {const seat = $derived(shown.handles.length > 0 ? position : placeMachine(ring, position))}
    <path
      d="M{toOffset(position, inner - (isHandle ? 16 : 3))}L{toOffset(position, outer)}L{toOffset(
        seat,
        outer + 12,
      )}"
      fill="none"
      style:stroke={PAINTS[paint].line}
      stroke-width="4"
    />
    <g transform="translate({toOffset(seat, isHandle ? inner - 24 : outer + 22)})">
      <g data-shared-id={isHandle ? undefined : `${layout} server ${server}`}>
        <SketchMark mark={{ kind: 'machine', name: SERVER_NAMES[server]!, paint }} />
      </g>
      {#if !isHandle && layout === 'wide'}
        <text class="small position" x={position < 50 ? 36 : -4} y={position < 50 ? 4 : -25}>
          at {Math.floor(position)}
        </text>
      {/if}
    </g>
  {/each}
  {#each hasMachines ? [] : shown.servers as server, i (server)}
    <g transform="translate({(i - (shown.servers.length - 1) / 2) * 28} 30)">
      <g data-shared-id="{layout} server {server}">
        <SketchMark
          mark={{ kind: 'machine', name: SERVER_NAMES[server]!, paint: SERVER_PAINTS[server] }}
        />
      </g>
    </g>
  {/each}

  {#if shown.focus === 'lookup'}
    {const start = $derived(KEYS[shown.key]!)}
    <path
      d="M{toOffset(start, radius)}L{toOffset(start, inner - 10)}"
      fill="none"
      style:stroke="var(--accent)"
      stroke-width="3"
    />
    {@render clockwise(start, walk * progress, 'var(--accent)', 3)}
  {:else if hasMachines && shown.focus !== 'none' && shown.handles.length === 0}
    {#each shown.servers as server (server)}
      {const { start, length } = $derived(listArcs(ring, server)[0]!)}
      {#if length > 3}{@render clockwise(
          start + 1,
          length - 2,
          PAINTS[SERVER_PAINTS[server]!].line,
          1.5,
        )}{/if}
    {/each}
  {/if}

  {#each KEY_LABELS as text, key (key)}
    {const isSought = $derived(shown.focus === 'lookup' && shown.key === key)}
    {const { fill, line, ink } = $derived(
      PAINTS[moved.includes(key) ? 'active' : isSought ? 'accent' : 'plain'],
    )}
    <g transform="translate({placeKey(key, radius)})">
      <circle r="11.5" style:fill style:stroke={line} stroke-width={isSought ? 3 : 1} />
      <text class="heading" dy="0.35em" style:fill={ink}>{text}</text>
    </g>
  {/each}

  {#each summarize(shown) as text, row (text || row)}
    <text
      data-shared-id="{layout} summary {text || row}"
      class={row === 0 ? 'headline' : 'small'}
      y={row * 19 - (row === 0 ? 3 : 0) - (hasMachines ? 7 : 34)}
    >
      {text}
    </text>
  {/each}
</svg>

<style>
.headline {
  font-size: 24px;
  font-weight: 700;
}
@container (max-width: 679px) {
  .position {
    display: none;
  }
}
</style>
