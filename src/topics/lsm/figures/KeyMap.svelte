<script lang="ts">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Legend from '#drawing/Legend.svelte';
import LegendItem from '#drawing/LegendItem.svelte';
import { provideFacts, type StageParts } from '#drawing/panel-outlet.svelte.ts';
import { toPercent } from '#drawing/percent.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Sparkline from '#drawing/Sparkline.svelte';
import Stage from '#drawing/Stage.svelte';
import { describeMap, LEGEND } from './describe-map.ts';
import {
  getRow,
  LEVEL_GAP_PX,
  layOutFiles,
  layOutLanes,
  type MapExtent,
  type MapFile,
  type MapView,
  PANEL_HEIGHT,
} from './map-view.ts';
import { type KeyRange, type Lane, layOutOverlap } from './ranges/shapes.ts';
import TableRanges from './ranges/TableRanges.svelte';

interface Props {
  view: MapView;
  extent: MapExtent;
  /** Tones to list in the legend. */
  tones?: readonly (keyof typeof LEGEND)[];
  /** Parts that replace the gauges. */
  parts?: StageParts | undefined;
  /** Draws further marks on the lane of a level. */
  levelMarks?: Snippet<[level: number, lane: Lane]>;
}
const {
  view,
  extent,
  tones = ['calm', 'active', 'fresh', 'danger'],
  parts,
  levelMarks,
}: Props = $props();

const layout = $derived(layOutLanes(extent));
const files = $derived(layOutFiles(view, layout, extent));
const inputs = $derived(
  view.levels.flatMap(({ level, files }) =>
    files.flatMap((file) => (file.tone === 'active' ? { ...file, level } : [])),
  ),
);
const overlap = $derived(layOutOverlap(inputs, layout.levels));

/** Places the label of an overlap beside it, or else in the middle of the axis. */
function placeLabel({ from, to }: KeyRange) {
  if (to < 0.4) return { x: toPercent(to), dx: 6 };
  if (from > 0.6) return { x: toPercent(from), dx: -6, 'text-anchor': 'end' };
  return { x: '50%', 'text-anchor': 'middle' };
}
const middle = ({ y, height }: Lane) => y + height / 2;
/** Fraction of the key space that a file needs to show its number. */
const MIN_LABELLED_WIDTH = 0.09;
/** Position of a read's marker: at its key, or at the start of a file that a scan reaches later. */
const getProbeX = ({ from }: MapFile) => (from > view.key!.at ? from + 0.02 : view.key!.at);
const isNumberCovered = (file: MapFile) =>
  Boolean(file.probe) && getProbeX(file) - file.from < MIN_LABELLED_WIDTH;

provideFacts(() => view.gauges.map(({ name, value }) => ({ name, value })));

describePicture(() => describeMap(view, extent));
</script>

{#snippet name(text: string, note: string, { y }: Lane)}
  <text class="lane" x="-12" y={y + 12} text-anchor="end">{text}</text>
  <text class="small note" x="-12" y={y + 27} text-anchor="end">{note}</text>
{/snippet}

{#snippet keyMark(
  id: string,
  { probe, keyMarker }: Pick<MapFile, 'probe' | 'keyMarker'>,
  x: number,
  y: number,
)}
  {#if probe}
    <SharedElement name="visit-{id}" x={toPercent(x)} {y} isDelayed>
      <circle class={['visit', { found: probe.isHit }]} r="8" />
      <text class={['order', { found: probe.isHit }]} y="4.5" text-anchor="middle">
        {probe.order}
      </text>
    </SharedElement>
  {:else if keyMarker != null}
    <SharedElement name="spot-{id}" x={toPercent(keyMarker)} {y}>
      <path class="spot" d="M0-6.500 6 0 0 6.500-6 0z" />
    </SharedElement>
  {/if}
{/snippet}

<Stage
  height={layout.height}
  hasLaneNames
  {legend}
  {...parts ?? { panel, panelWidth: 250, panelHeight: PANEL_HEIGHT }}
>
  {#snippet picture()}
    {#each layout.levels as at, level (level)}
      <rect class="well" data-part="L{level}" data-stays width="100%" {...at} rx="2" />
      {@render name(`L${level}`, view.levels[level]?.note ?? '', at)}
    {/each}
    {#if layout.merge}
      <rect class="well" width="100%" {...layout.merge} rx="2" />
      {@render name('Output', view.merge?.note ?? 'no compaction', layout.merge)}
    {/if}
    <text class="small" x="-12" y={layout.axisY + 8} text-anchor="end">Key</text>
    {#each view.ticks as tick, i (tick.at)}
      <text
        class={['small mono', { second: i === 1 }]}
        x={toPercent(tick.at)}
        y={layout.axisY + 8}
        text-anchor={i === 0 ? 'start' : tick.at > 0.96 ? 'end' : 'middle'}
      >
        {tick.text}
      </text>
    {/each}
    {#if view.key}
      <line
        class="followed"
        x1={toPercent(view.key.at)}
        x2={toPercent(view.key.at)}
        y1="0"
        y2={layout.axisY + 14}
      />
      <text
        class="key"
        x={toPercent(view.key.at)}
        y={layout.axisY + 28}
        text-anchor={view.key.at < 0.08 ? 'start' : view.key.at > 0.92 ? 'end' : 'middle'}
      >
        {view.key.text}
      </text>
    {/if}
    {#each view.memory as lane, i (lane.name)}
      {const at = $derived(getRow(layout.memory!, i, view.memory.length))}
      {@render name(i === 0 ? 'Memtable' : 'Immutable', view.memory[1] ? '' : lane.note, at)}
      <rect class="well" data-shared-id={lane.name} width="100%" {...at} rx="2" />
      {#each lane.marks as { seq, at: share, deleted, touched } (seq)}
        <line
          class={['entry', { deleted, touched }]}
          data-shared-id="entry-{seq}"
          x1={toPercent(share)}
          x2={toPercent(share)}
          y1={at.y + 2}
          y2={at.y + at.height - 2}
        />
      {/each}
      {@render keyMark(lane.name, lane, view.key?.at ?? 0, middle(at))}
    {/each}
    <TableRanges tables={files} {overlap} />
    {#each files as file (file.id)}
      {#if file.height >= 11 && file.to - file.from > MIN_LABELLED_WIDTH && !isNumberCovered(file)}
        <text
          class={[
            'number',
            file.tone,
            { optional: !parts && !view.next, roomy: file.to - file.from > 2 * MIN_LABELLED_WIDTH },
          ]}
          data-shared-id="number-{file.id}"
          x={toPercent(file.from)}
          dx="5"
          y={middle(file) + 4.5}
        >
          #{file.number}
        </text>
      {/if}
      {#if view.key}{@render keyMark(file.id!, file, getProbeX(file), middle(file))}{/if}
    {/each}
    {#if overlap}
      <text
        class="overlap"
        data-shared-id="overlap"
        y={overlap.lower.y - LEVEL_GAP_PX / 2 + 4.5}
        {...placeLabel(overlap.lower)}
      >
        {overlap.text}
      </text>
    {/if}
    {#each view.levels.slice(0, extent.levels) as { level, tombstoneNote } (level)}
      {@render levelMarks?.(level, layout.levels[level]!)}
      {#if tombstoneNote}
        <text
          class="waiting"
          data-shared-id="waiting-{level}"
          x="4"
          y={layout.levels[level]!.y + 6}
        >
          {tombstoneNote}
        </text>
      {/if}
    {/each}
    {#if layout.merge && view.merge && view.merge.progress < 0.7}
      <text
        class="annotation"
        data-shared-id="merged"
        x={toPercent(view.merge.progress)}
        dx="10"
        y={middle(layout.merge) + 5}
      >
        {view.merge.text}
      </text>
    {/if}
    {#if view.cursor !== null}
      <line
        class="cursor"
        data-shared-id="cursor"
        x1={toPercent(view.cursor)}
        x2={toPercent(view.cursor)}
        y1={layout.levels[0]!.y - 4}
        y2={layout.axisY - 10}
      />
    {/if}
  {/snippet}
</Stage>

{#snippet panel()}
  <div class="gauges">
    {#each view.gauges as { name: what, value, series } (what)}
      <Sparkline label={what} {value} points={series} />
    {/each}
    {#if view.next}<p class="next"><span>{view.next.title}</span> {view.next.text}</p>{/if}
  </div>
{/snippet}

{#snippet legend()}
  <Legend colours={tones.map((tone) => [tone, LEGEND[tone]])}>
    {#if extent.hasKeyLabel}
      <LegendItem meaning="newest version of the key" drawnAs=".spot" width={14}>
        <path class="spot" d="M0-6.500 6 0 0 6.500-6 0z" />
      </LegendItem>
      <LegendItem meaning="step of a lookup" drawnAs=".visit" width={14}>
        <circle class="visit" r="6" />
      </LegendItem>
    {/if}
  </Legend>
{/snippet}

<style>
.note {
  font-size: 13px;
}
.entry {
  stroke: var(--calm-line);
  stroke-width: 2;
}
.entry.deleted {
  stroke: var(--danger);
  stroke-dasharray: 4 2;
}
.entry.touched {
  stroke-width: 4;
}
.number,
.key {
  font: 600 13px var(--mono);
}
.number.active {
  fill: var(--on-active);
}
.number.fresh {
  fill: var(--on-fresh);
}
.overlap {
  font-size: 13px;
  font-weight: 700;
}
.waiting {
  font-size: 13px;
  font-weight: 700;
  fill: var(--danger-ink);
  /* The outline keeps the text legible over files. */
  paint-order: stroke;
  stroke: var(--board);
  stroke-width: 3px;
}
.followed {
  stroke: var(--ink);
  stroke-dasharray: 1 4;
}
.spot {
  fill: var(--ink);
  stroke: var(--card);
  stroke-width: 1.5;
}
.visit {
  fill: var(--card);
  stroke: var(--accent);
  stroke-width: 1.5;
}
.visit.found {
  fill: var(--accent);
}
.order {
  font-size: 13px;
  font-weight: 700;
}
.order.found {
  fill: var(--on-accent);
}
.cursor {
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 4 3;
}
.gauges {
  display: grid;
  grid-template-columns: repeat(3, 1fr);
  gap: 6px 16px;
}
.next {
  grid-column: 1 / -1;
  margin: 0;
}
@container (max-width: 259px) {
  .gauges {
    grid-template-columns: 1fr;
  }
}
@container (260px <= width < 560px) {
  .gauges :global(strong) {
    width: 100%;
  }
}
/* An article leaves to All controls the amplifications, and the files' numbers. */
:global(.figure.teaching > .side > .state):has(.gauges):not(:has(.next)),
:global(.teaching):has(.gauges) .number {
  display: none;
}
:global([data-view='slide']) .number.optional {
  display: none;
}
@container (min-width: 760px) {
  .gauges {
    grid-template-columns: repeat(3, 1fr) 2.6fr;
  }
  .next {
    grid-column: auto;
  }
}
.next span {
  display: block;
  color: var(--soft);
}
/* On a phone the names alone: what fills a lane is seen. */
@container (max-width: 559px) {
  .note,
  .number:not(.fresh.roomy),
  .annotation {
    display: none;
  }
}
@container (max-width: 339px) {
  .second {
    display: none;
  }
}
</style>
