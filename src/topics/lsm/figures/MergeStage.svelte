<script lang="ts">
import Facts from '#drawing/Facts.svelte';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import type { StageProps } from '#player/stage.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import KeyMap from './KeyMap.svelte';
import { layOutLanes, PANEL_HEIGHT } from './map-view.ts';
import { buildMergeView } from './merge-view.ts';
import { buildSimView, getSimExtent } from './sim-view.ts';

const { frame, frames }: StageProps<typeof simEngine> = $props();
const view = $derived(buildMergeView(frame, frames[frame.index - 1]?.state ?? null));

const TOP = 16;
const CELL_HEIGHT_PX = 24;
/** Keeps the cells of a small merge from growing too wide. */
const MIN_SLOTS = 14;
/** Sequence numbers are hidden from this many slots on. */
const MAX_LABELLED_SLOTS = 34;
/** Digits that fit side by side in a row of a slide; more are condensed. */
const MAX_DIGITS_PER_ROW = 60;
/** Height of all but the distances between rows: top, gap before the output, last row and axis. */
const FIXED_HEIGHT_PX = TOP + 8 + CELL_HEIGHT_PX + 28;
const mapHeight = $derived(layOutLanes(getSimExtent(frames)).height);
/** Distance between rows. A few rows spread over the key map's height. */
const step = $derived.by(() => {
  const rows = view?.rows.length ?? 1;
  const spread = Math.min(84, (mapHeight - FIXED_HEIGHT_PX) / (rows - 1));
  return Math.floor(Math.max(spread, Math.min(42, 280 / rows)));
});
const unit = $derived(1 / Math.max(MIN_SLOTS, view?.slots ?? 1));
const columns = $derived(new Map(view?.columns.map((column) => [column.key, column])));
const at = (key: number, place = 0) => unit * ((columns.get(key)?.firstSlot ?? 0) + place);
const getColumnWidth = (key: number) => unit * (columns.get(key)?.slots ?? 1);
const rowY = (i: number) => TOP + i * step + (view?.rows[i]?.isOutput ? 8 : 0);
const bottom = $derived(view ? rowY(view.rows.length - 1) + CELL_HEIGHT_PX : 0);
/** Every nth key is labelled, so that labels do not overlap. */
const labelInterval = $derived([1, 2, 5, 10, 20, 50].find((n) => n * unit >= 0.045) ?? 100);
/** As high as the key map that it takes turns with, so that nothing below it moves. */
const height = $derived(Math.max(bottom + 28, mapHeight));
const hasSnapshot = $derived(view?.rows.some((row) => row.cells.some((cell) => cell.isInSnapshot)));
const id = $props.id();
</script>

{#if view}
  <Stage {height} hasLaneNames panelPlace="below" panelHeight={PANEL_HEIGHT}>
    {#snippet picture()}
      <pattern
        {id}
        width="5"
        height="5"
        patternUnits="userSpaceOnUse"
        patternTransform="rotate(45)"
      >
        <rect class="well" width="5" height="5" />
        <line class="hatch" y2="5" />
      </pattern>
      {#if view.currentKey !== null}
        <rect
          data-shared-id="now"
          class="now"
          x={toPercent(at(view.currentKey))}
          y={TOP - 12}
          width={toPercent(getColumnWidth(view.currentKey))}
          height={bottom - TOP + 18}
          rx="4"
        />
      {/if}
      {#each view.rows as row, i (row.name)}
        {@const y = rowY(i)}
        {#if row.isOutput}<line class="rule" x1="-112" x2="100%" y1={y - 9} y2={y - 9} />{/if}
        <text class="lane" x="-12" y={y + 12} text-anchor="end">{row.name}</text>
        <text class="small note" x="-12" y={y + 26} text-anchor="end">{row.note}</text>
        {#each row.files as file (file.number)}
          <rect
            class="file"
            x={toPercent(at(file.from))}
            y={y - 3}
            width={toPercent(at(file.to) - at(file.from) + getColumnWidth(file.to))}
            height={CELL_HEIGHT_PX + 6}
            rx="3"
          />
        {/each}
        {#each row.cells as cell (cell.seq)}
          <SharedElement
            name="{row.isOutput ? 'kept' : 'read'} {cell.seq}"
            from="read {cell.seq}"
            x={toPercent(at(cell.key, cell.versionIndex))}
            {y}
          >
            <g class="cell {cell.state}" class:output={row.isOutput}>
              <rect
                width={toPercent(unit * 0.93)}
                height={CELL_HEIGHT_PX}
                rx="2"
                style:fill={cell.state === 'dropped' ? `url(#${id})` : undefined}
              />
              {#if cell.isTombstone}<rect
                  class="grave"
                  x="2"
                  y={CELL_HEIGHT_PX - 4}
                  width={toPercent(unit * 0.8)}
                  height="2.500"
                />{/if}
              {#if view.slots < MAX_LABELLED_SLOTS}<text
                  class:long={String(cell.seq).length * view.slots > MAX_DIGITS_PER_ROW}
                  x={toPercent(unit * 0.465)}
                  y="16.500"
                  text-anchor="middle"
                >
                  {cell.seq}
                </text>{/if}
            </g>
            {#if cell.isInSnapshot}<rect
                class="in-snapshot"
                width={toPercent(unit * 0.93)}
                height={CELL_HEIGHT_PX}
                rx="2"
              />{/if}
          </SharedElement>
        {/each}
        {#if row.cursor !== null}
          <SharedElement
            name="cursor {row.name}"
            x={toPercent(at(row.cursor) + unit * 0.465)}
            y={y - 10}
          >
            <path class="cursor" d="M-5 0h10l-5 7z" />
          </SharedElement>
        {/if}
      {/each}
      {#each view.columns as { key }, i (key)}
        {#if key === view.currentKey || (i % labelInterval === 0 && (view.currentKey === null || Math.abs(at(key) - at(view.currentKey)) > 0.07))}
          <text
            class="axis"
            class:here={key === view.currentKey}
            x={toPercent(at(key) + getColumnWidth(key) / 2)}
            y={bottom + 22}
            text-anchor="middle"
          >
            {key}
          </text>
        {/if}
      {/each}
      <text class="small" x="-12" y={bottom + 22} text-anchor="end">key</text>
    {/snippet}
    {#snippet panel()}
      <div class="verdict">
        <p class:bad={!view.verdict.isPositive}>
          <strong>{view.verdict.title}.</strong>
          {view.verdict.lines.join('. ')}
        </p>
        <Facts facts={view.tallies} />
      </div>
    {/snippet}
    {#snippet legend()}
      <Legend
        colours={[
          ['active', 'compared now'],
          ['fresh', 'kept'],
          ['danger', 'tombstone'],
        ]}
      >
        {#if hasSnapshot}
          <LegendItem meaning="in the snapshot">
            <rect class="in-snapshot" x="-7" y="-6" width="14" height="12" rx="2" />
          </LegendItem>
        {/if}
        <li>number: sequence number</li>
      </Legend>
    {/snippet}
  </Stage>
{:else}
  <KeyMap view={buildSimView(frame, frames)} extent={getSimExtent(frames)} panelPlace="below" />
{/if}

<style>
.axis {
  font: 13px var(--mono);
  fill: var(--soft);
}
.axis.here {
  fill: var(--active-ink);
  font-weight: 700;
}
.now {
  fill: var(--active-wash);
}
.hatch {
  stroke: var(--rule);
  stroke-width: 2.5;
}
.file {
  fill: none;
  stroke: var(--rule);
}
.cell rect:not(.grave) {
  fill: var(--calm);
}
.cell text {
  font: 12px var(--mono);
}
.cell.current rect:not(.grave) {
  fill: var(--active);
  stroke: var(--active-line);
}
.cell.current text {
  fill: var(--on-active);
}
.cell.kept:not(.output) rect:not(.grave) {
  fill: none;
  stroke: var(--fresh-ink);
}
.cell.output rect:not(.grave) {
  fill: var(--fresh);
}
.cell.output text {
  fill: var(--on-fresh);
}
.cell.dropped rect:not(.grave) {
  stroke: var(--rule);
}
.cell.dropped text {
  fill: var(--soft);
  text-decoration: line-through;
}
.grave {
  fill: var(--danger);
}
.in-snapshot {
  fill: none;
  stroke: var(--ink);
  stroke-width: 2.5;
}
.cursor {
  fill: var(--accent);
}
.verdict {
  display: grid;
  gap: 0 40px;
}
.verdict :global(dl) {
  display: grid;
  grid-template-columns: auto auto;
  align-content: start;
  gap: 0 16px;
  margin-bottom: 0;
}
@container (min-width: 760px) {
  .verdict {
    grid-template-columns: 1fr 340px;
  }
}
.bad strong {
  color: var(--danger-ink);
}
@container (max-width: 559px) {
  .note,
  .cell text {
    display: none;
  }
}
:global([data-min-font]) .long {
  letter-spacing: -0.06em;
  transform: scaleX(0.74);
  transform-box: fill-box;
  transform-origin: center;
}
</style>
