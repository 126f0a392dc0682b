<script lang="ts">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import SpareHeight from '#drawing/SpareHeight.svelte';
import Stage from '#drawing/Stage.svelte';
import { getStage } from '#player/stage-context.ts';
import { type ListElement, listVisible } from '../../engine/algorithm.ts';
import type { sessionEngine } from '../../engine/session/engine.ts';
import { describePanels } from './description.ts';
import PanelHeading from './PanelHeading.svelte';
import type { Panel } from './panels.ts';
import ResultText from './ResultText.svelte';
import { measureRows, type Row } from './rows.ts';
import SidewaysTree from './SidewaysTree.svelte';
import { findTransfer, listArrows } from './transfer.ts';

/** Stage with two or three sideways trees. Between two, arrows show the runs that are delivered. */
interface Props extends StageParts {
  panels: readonly Panel[];
  /** Least height of the picture, and height of the part above the trees, in CSS pixels. */
  height: number;
  top?: number;
  /** Height to which the part above shrinks before the picture grows. Default: `top`. */
  minTop?: number | undefined;
  /** Called with a pressed character. Without it, a press opens a run. */
  onselect?: (element: ListElement | undefined) => void;
  /** Least and usual greatest number of rows below a start node. The least keeps their height steady. */
  minRows: number;
  maxRows: number;
  /**
   * Place of each tree's text: under it, or beside it as a list of short lines. `page` is beside it
   * only if it has many lines. Without a text, there is a hint.
   */
  text: 'none' | 'line' | 'list' | 'page';
  /** Whether the part above has three columns. */
  isTrio?: boolean;
  /** Whether the runs are short enough for a slide to draw them as large as their rows allow. */
  hasShortRuns?: boolean;
  /** Whether a link joins the titles of two replicas. */
  hasLink?: boolean;
  /** Part above the trees, as items of the picture's grid. */
  children?: Snippet;
}
const {
  panels,
  height,
  top: maxTop = 0,
  minTop = maxTop,
  onselect,
  minRows,
  maxRows,
  text,
  isTrio = false,
  hasShortRuns = text === 'list',
  hasLink = false,
  children,
  ...parts
}: Props = $props();
const stage = getStage<typeof sessionEngine>();
const { controller } = $derived(stage);
const transfer = $derived(findTransfer(stage.frame, panels));

/** CSS pixels. */
const HEADING_HEIGHT = 32;
const [MIN_ROW_HEIGHT, MAX_ROW_HEIGHT] = [18, 38];
const GAPS = { plain: 16, withArrows: 76 } as const;
/** Lengths by which an arrow reaches into the left and the right panel. */
const ARROW_REACH = { left: 16, right: 20 } as const;
const TEXT_HEIGHTS = { none: 6, line: 34, list: 8, page: 8 } as const;
/** Number of characters. */
const [PHONE_LINE_LENGTH, LAPTOP_LINE_LENGTH] = [44, 80];
/** Number of rows that fit below an editor on a phone. */
const PHONE_ROW_COUNT = 7;
const SPACED_ROW_HEIGHT = 23;
/** Numbers of lines from which a text stands beside its tree, as the editors cannot show it whole. */
const PAGE_LINES = { pair: 5, trio: 3 } as const;
const HINTS = [
  'A node is a run: characters typed one after another.',
  'Read from top to bottom. Press a run to open it.',
];
const LINK_ENDS = ['start', 'end'] as const;
const gap = $derived(children && !isTrio ? GAPS.withArrows : GAPS.plain);
const rowCount = $derived(Math.max(minRows + 1, ...panels.map(({ rows }) => measureRows(rows))));
const visible = $derived(
  text === 'line' || text === 'page' ? listVisible(panels[0]!.source.doc) : [],
);
const lineCount = $derived(
  visible.filter(({ value }, i) => value === '\n' || i === visible.length - 1).length,
);
const textPlace = $derived(
  text === 'page' && lineCount < PAGE_LINES[isTrio ? 'trio' : 'pair'] ? 'line' : text,
);

/** Estimates the height of a panel with its whole text. */
function measurePanel(heightPerRow: number, lineLength: number): number {
  const lines = Math.ceil(visible.length / lineLength);
  const rows = textPlace === 'page' ? Math.max(rowCount, lineCount + 1) : rowCount;
  return HEADING_HEIGHT + heightPerRow * rows + MIN_ROW_HEIGHT * (lines + 1);
}
let sparePx = $state(0);
const fullHeight = $derived(height + sparePx);
const top = $derived(
  Math.max(
    minTop,
    Math.min(maxTop, fullHeight - measurePanel(SPACED_ROW_HEIGHT, LAPTOP_LINE_LENGTH)),
  ),
);
const rowHeight = $derived.by(() => {
  const room = fullHeight - top - HEADING_HEIGHT - TEXT_HEIGHTS[textPlace];
  return Math.max(MIN_ROW_HEIGHT, Math.min(MAX_ROW_HEIGHT, room / rowCount));
});
/** Height that a panel needs if its lines are as short as on a phone. */
const neededHeight = $derived(measurePanel(MIN_ROW_HEIGHT, PHONE_LINE_LENGTH) + MIN_ROW_HEIGHT / 2);
/** Whether a panel on a phone could be too low for its rows and its whole text. */
const mayGrow = $derived(
  neededHeight > height - maxTop || (minTop < maxTop && rowCount >= PHONE_ROW_COUNT),
);
const getY = (row: number): number => top + HEADING_HEIGHT + (row + 0.5) * rowHeight;
/** An arrow crosses the gap, from the line that leads out of the left tree to the right tree's trunk. */
const arrows = $derived(
  (transfer && !isTrio ? listArrows(transfer) : []).map((rows) => {
    const [left, right] = (transfer!.from === 0 ? rows : rows.toReversed()).map((row) =>
      getY(row.top),
    );
    const [from, to] = [-gap / 2 - ARROW_REACH.left, gap / 2 + ARROW_REACH.right];
    const line = `M${from} ${left}h12C${from + 32} ${left} ${to - 24} ${right} ${to - 6} ${right}`;
    return { line, head: transfer!.from === 0 ? `M${to} ${right}l-9-5v10z` : undefined };
  }),
);

/** A row of several runs unfolds both trees, and the start node folds them again. */
function pick(slot: number, row: Row | undefined): void {
  if (onselect) onselect(row && panels[slot]!.source.doc[row.first]);
  else {
    if (row?.runCount !== 1) controller!.select('unfolded', row?.first ?? null);
    controller!.select(`run ${slot}`, row?.runCount === 1 && !row.cells ? row.first : null);
  }
}

describePicture(() => describePanels(panels));
</script>

<div
  class={[
    'run-picture',
    {
      grows: mayGrow,
      'fits-wide': neededHeight <= fullHeight - top,
      trio: isTrio,
      'short-runs': hasShortRuns,
    },
  ]}
  style="--columns: span {6 /
    panels.length}; --wide-gap: {gap}px; --height: calc({height}px + var(--spare-height, 0px)); --above: {top}px"
>
  <SpareHeight bind:heightPx={sparePx} />
  <Stage {height} {...parts}>
    {#snippet picture()}
      {#each isTrio ? [] : panels, slot (slot)}
        <rect class={['card', { second: slot === 1 }]} y={top} rx="4" />
      {/each}
      <svg x="50%" overflow="visible" class="arrows">
        {#each arrows as { line, head }, i (i)}
          <path class="line" d={line} />
          <path class="head" d={head} />
        {/each}
      </svg>
    {/snippet}
    {#snippet overlay()}
      <section class="grid" style="--row-height: {rowHeight}px; --row-count: {rowCount}">
        {@render children?.()}
        {#each panels as panel, slot (slot)}
          <div class="tree-panel" data-slot={slot} data-tree={panel.source.algorithm.id}>
            <div class="parts">
              <div class="head">
                <PanelHeading {panel} link={hasLink ? LINK_ENDS[slot] : undefined} />
                {#if panel.cause}<p class="cause">{panel.cause}</p>{/if}
              </div>
              <SidewaysTree
                {panel}
                {slot}
                {rowCount}
                {maxRows}
                transfer={transfer?.from === slot || transfer?.to === slot ? transfer : null}
                hasArrows={slot === 0 && !isTrio}
                selects={onselect !== undefined}
                onpick={controller && ((row) => pick(slot, row))}
              />
              {#if text === 'none' && measureRows(panel.rows) < rowCount}
                <p class="hint">{HINTS[slot]}</p>
              {:else if textPlace !== 'none' && !(textPlace === 'list' && transfer)}
                <ResultText {panel} id="{slot} text" place={textPlace} />
              {/if}
            </div>
          </div>
        {/each}
      </section>
    {/snippet}
  </Stage>
</div>

<style>
.run-picture {
  --gap: var(--wide-gap);
  --panel-row: minmax(0, 1fr);
}
@container (width < 560px) {
  .run-picture {
    --gap: 8px;
  }
}
.run-picture :global(.sheet) {
  --picture-height: var(--height);
}
.run-picture :global(.picture) {
  position: absolute;
}
.card {
  height: calc(100% - var(--above));
  width: calc(50% - var(--gap) / 2);
  fill: var(--card);
}
.second {
  transform: translateX(calc(50% + var(--gap) / 2));
}
.line {
  fill: none;
  stroke: var(--active-line);
  stroke-width: 2;
}
.head {
  fill: var(--active-line);
}
.grid {
  position: relative;
  display: grid;
  height: var(--height);
  grid-template: var(--above) var(--panel-row) / minmax(0, 1fr) var(--gap) minmax(0, 1fr);
}
.tree-panel {
  grid-area: 2 / 1;
  container-type: size;
}
.tree-panel[data-slot='1'] {
  grid-column: 3;
}
/* Six columns hold three editors, above three trees or two. */
.trio .grid {
  grid-template-columns: repeat(6, minmax(0, 1fr));
  column-gap: var(--gap);
}
.trio .tree-panel[data-slot] {
  grid-column: var(--columns);
  border-radius: 4px;
  background: var(--card);
}
.parts {
  --panel-padding: clamp(5px, 3cqw, 12px);
  position: relative;
  display: grid;
  grid-template: auto 1fr minmax(0, auto) / minmax(0, 1fr) auto;
  height: 100%;
  padding: 0 var(--panel-padding) 2px;
}
.parts > :global(.tree) {
  grid-area: 2 / 1;
  min-height: calc(var(--row-count) * 18px);
}
.head {
  grid-area: 1 / 1 / 2 / 3;
}
/* Its last line is beside the start node. */
.cause {
  margin: -1px 0 -14px 56px;
  font-size: clamp(12px, 2.5cqw, 13px);
  font-weight: 650;
  line-height: 14px;

  /* The badge has its place. */
  @container (width < 260px) {
    display: none;
  }
}
.hint {
  position: absolute;
  bottom: 4px;
  margin: 0;
  padding-inline: inherit;
  color: var(--soft);
  font-size: 13px;
  line-height: 1;
}
:global([data-min-font]) :is(.hint, .cause) {
  display: none;
}
@container (width >= 560px) {
  :global([data-min-font]) .short-runs .grid {
    --large-font: calc(0.54 * var(--row-height));
    --node-size: calc(var(--row-height) - 4px);
  }
}
/* A long result makes the picture higher. Sizes that follow the content double the cost of a step. */
.grows {
  --panel-row: 1fr;
}
.grows :global(.sheet),
.grows .grid {
  --picture-height: auto;
  height: auto;
  min-height: var(--height);
  content-visibility: visible;
}
.grows .tree-panel {
  container-type: inline-size;
}
@container (width >= 1000px) {
  .grows.fits-wide {
    --panel-row: minmax(0, 1fr);

    .grid {
      height: var(--height);
    }
    .tree-panel {
      container-type: size;
    }
  }
}
</style>
