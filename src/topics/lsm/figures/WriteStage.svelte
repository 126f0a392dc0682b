<script lang="ts">
import type { Snippet } from 'svelte';
import Facts from '#drawing/Facts.svelte';
import Legend from '#drawing/Legend.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { buildWriteView, type WriteCell } from './write-view.ts';

/** A game passes `moves`, which replaces the counters, and reserves `minLanes` from its start. */
interface Props extends StageProps<typeof simEngine> {
  minLanes?: number;
  moves?: Snippet;
}
const { frame, frames, minLanes = 0, moves }: Props = $props();
const view = $derived(buildWriteView(frame));

/** Room for the fullest frame, so that stepping moves nothing. */
const extent = $derived.by(() => {
  let lanes = minLanes;
  let cells = MIN_CELLS;
  for (const each of frames) {
    const { lanes: drawn } = buildWriteView(each);
    lanes = Math.max(lanes, drawn.length);
    for (const { cells: list } of drawn) cells = Math.max(cells, list.length);
  }
  return { lanes, cells };
});
/** Keeps the cells of a short lane from growing too wide. */
const MIN_CELLS = 10;
const CELL_HEIGHT_PX = 30;
/** Distance between lanes in pixels, reduced so that the figure's height stays bounded. */
const step = $derived(Math.min(46, Math.floor((moves ? 334 : 316) / extent.lanes)));
const height = $derived(Math.min(CELL_HEIGHT_PX, step - 6));
/** Narrow cells have their sequence number underneath, if the lanes leave room for it. */
const hasRoomBelow = $derived(!moves && step - height >= 12);
const unit = $derived(1 / extent.cells);
/** Lane from which an entry animates into each lane; tables take theirs from `immutable`. */
const SOURCE_LANE: Readonly<Record<string, string>> = {
  memtable: 'log',
  immutable: 'memtable',
  log: '',
};
</script>

{#snippet entry(cell: WriteCell)}
  <g
    class="cell"
    class:touched={cell.isHighlighted}
    class:pending={cell.unacknowledged}
    class:found={cell.isReadHit}
  >
    <rect x="2" width={toPercent(unit * 0.94)} height={height - 6} y="3" rx="3" />
    <text class="key" x={toPercent(unit / 2)} y={height / 2 + 5} text-anchor="middle">
      {cell.key}
    </text>
    <text class="seq" x={toPercent(unit * 0.9)} y={height / 2 + 5} text-anchor="end">
      {cell.seq}
    </text>
    {#if cell.isTombstone}<rect
        class="grave"
        x="6"
        width={toPercent(unit * 0.8)}
        y={height - 7}
        height="2.500"
      />{/if}
  </g>
  {#if hasRoomBelow}<text
      class="seq-below"
      x={toPercent(unit / 2)}
      dx="1"
      y={height + 11}
      text-anchor="middle"
    >
      {cell.seq}
    </text>{/if}
{/snippet}

{#snippet legend()}
  <Legend
    colours={[
      ['active', 'touched now'],
      ['danger', 'delete'],
    ]}
  >
    <li><b>bold</b> key</li>
    <li><small>small</small> sequence number</li>
  </Legend>
{/snippet}

<Stage
  height={extent.lanes * step}
  hasLaneNames
  panelPlace="below"
  isPanelBrief
  legend={moves ? undefined : legend}
>
  {#snippet picture()}
    {#each view.lanes as lane, i (lane.id)}
      {@const y = i * step}
      <text data-shared-id="name {lane.id}" class="lane" x="-12" y={y + 13} text-anchor="end">
        {lane.name}
      </text>
      <text data-shared-id="note {lane.id}" class="small note" x="-12" y={y + 28} text-anchor="end">
        {lane.note}
      </text>
      <rect
        data-shared-id={lane.id}
        class="well"
        class:volatile={lane.volatile}
        class:visited={lane.probeOrder !== null}
        width="100%"
        {y}
        {height}
        rx="4"
      />
      {#each lane.cells as cell, at (cell.id)}
        <SharedElement
          name={cell.id}
          from="{SOURCE_LANE[lane.id] ?? 'immutable'}-{cell.seq}"
          x={toPercent(at * unit)}
          {y}
        >
          {@render entry(cell)}
        </SharedElement>
      {/each}
      {#if lane.probeOrder !== null}
        <SharedElement name="visit {lane.id}" x="97%" y={y + height / 2} isDelayed>
          <circle class="visit" r="10" />
          <text class="order" y="4.500" text-anchor="middle">{lane.probeOrder}</text>
        </SharedElement>
      {/if}
    {/each}
    {#if view.isCrashed}
      <text class="lost" x="50%" y={step + height / 2 + 5} text-anchor="middle">
        lost in the crash; the log is still there
      </text>
    {/if}
  {/snippet}
  {#snippet panel()}
    {#if moves}{@render moves()}{:else}
      <div class="facts"><Facts facts={view.facts} /></div>
    {/if}
  {/snippet}
</Stage>

<style>
.volatile {
  stroke: var(--edge);
  stroke-dasharray: 2 4;
}
.visited {
  fill: var(--accent-wash);
}
.cell rect:not(.grave) {
  fill: var(--calm);
}
.cell.pending rect:not(.grave) {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-dasharray: 4 3;
}
.cell.touched rect:not(.grave) {
  fill: var(--active);
  stroke: var(--active-line);
}
.cell.found rect:not(.grave) {
  fill: var(--fresh);
  stroke: var(--fresh-ink);
  stroke-width: 2;
}
.key {
  font: 700 15px var(--mono);
}
.seq,
.seq-below {
  font: 12px var(--mono);
}
.seq-below {
  display: none;
}
.touched text,
.found text {
  fill: var(--on-active);
}
.found text {
  fill: var(--on-fresh);
}
.grave {
  fill: var(--danger);
}
.visit {
  fill: var(--accent);
}
.order {
  font-size: 13px;
  font-weight: 700;
  fill: var(--on-accent);
}
.lost {
  fill: var(--danger-ink);
  font-weight: 700;
}
small {
  font: 12px var(--mono);
}
.facts :global(dl) {
  margin: 0;
}
@container (max-width: 559px) {
  .facts :global(dl) {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 0 8px;
  }
  .note,
  .seq {
    display: none;
  }
  .seq-below {
    display: inline;
  }
}
@container (min-width: 560px) {
  :global([data-min-font]) .key {
    text-anchor: end;
  }
}
</style>
