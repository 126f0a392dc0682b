<script lang="ts">
import type { Snippet } from 'svelte';
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import type { Cell } from '../../engine/game/reasons.ts';
import { getValueColour } from '../colours.ts';
import { describeGrid } from './describe-grid.ts';
import FittedText from './FittedText.svelte';
import type { GridLayout } from './grid-layout.ts';
import type { GridCell, GridView } from './grid-view.ts';

/** The board: a row for each acceptor, a column for each ballot, and the accepted values. */
interface Props extends StageParts {
  view: GridView;
  layout: GridLayout;
  /** Name of the picture for screen readers. Default: the title of its description. */
  label?: string | undefined;
  /** Second line of the title of the rows. */
  rowsNote?: string;
  /** Position of a cell's value, as a fraction of its width or at its left edge. Default: centred. */
  getValuePlace?: ((cell: GridCell) => number | 'left') | undefined;
  /** Cells that the reasons of a refusal refer to. */
  citedCells?: readonly Cell[];
  /** Further SVG content. */
  extra?: Snippet | undefined;
  overlay?: Snippet | undefined;
}
const {
  view,
  layout,
  label,
  rowsNote = 'and promises',
  getValuePlace = () => 0.5,
  citedCells = [],
  extra,
  overlay,
  ...parts
}: Props = $props();

const FOOTER_HEIGHT = 22;
/** Row height under which name and status share a line, without the machine. */
const MIN_TWO_LINE_HEIGHT = 34;
const TITLE_ROOM = { letterPx: 7 };

const hasFooter = $derived(view.columns.some(({ outcome }) => outcome));
const pieceSize = $derived(Math.min(34, layout.rowHeight - 13));
const titles = $derived(view.columns.map(({ title }) => layout.fit(title, TITLE_ROOM)));
/** Title of the columns, for the widths at which a column has room for its number only. */
const columnsTitle = $derived(
  titles[0]!.flatMap((each) => (/^\d/.test(each.text) ? { ...each, text: 'Ballot' } : [])),
);
const isCited = ({ member, ballot }: GridCell): boolean =>
  citedCells.some((cell) => cell.member === member && cell.ballot === ballot);

describePicture(() => describeGrid(view));
</script>

<div class="ballot-grid" style:--gutter-width="{layout.gutter}px">
  <Stage
    {label}
    height={layout.bottom + (hasFooter ? FOOTER_HEIGHT : 2)}
    hasLaneNames
    {overlay}
    {...parts}
  >
    {#snippet picture()}
      {#if view.focusedBallot !== null}
        <rect
          class="focus"
          data-shared-id="focus"
          x={layout.getX(view.focusedBallot)}
          width={layout.cellWidth}
          y="1"
          height={layout.bottom - 2}
          rx="4"
        />
      {/if}
      <text class="heading" x="-8" y="17" text-anchor="end">
        <FittedText wordings={columnsTitle} />
      </text>
      <text class="heading" x="-8" y={layout.headerHeight - 8} text-anchor="end">
        Acceptors
        {#if rowsNote && layout.buttonsWidth > 0}<tspan class="small wide">{rowsNote}</tspan>{/if}
      </text>
      {#each view.columns as { ballot, subtitle, outcome, isChosen }, i (ballot)}
        {@const x = layout.getX(ballot, 0.5)}
        <text class="heading" {x} y="17" text-anchor="middle">
          <FittedText wordings={titles[i]!} />
        </text>
        <text class="small" {x} y="34" text-anchor="middle">
          <FittedText wordings={layout.fit(subtitle)} />
        </text>
        {#if outcome}
          <text
            class="small"
            class:chosen={isChosen}
            class:conflict={isChosen && view.hasDisagreement}
            {x}
            y={layout.bottom + 15}
            text-anchor="middle"
          >
            <FittedText wordings={layout.fit(outcome, { letterPx: isChosen ? 6.6 : 6.2 })} />
          </text>
        {/if}
      {/each}
      {#if hasFooter}
        <text class="heading" x="-8" y={layout.bottom + 15} text-anchor="end">Outcome</text>
      {/if}
      {#each view.rows as { member, name, note, isCrashed, cells } (member)}
        {@const middle = layout.getMiddle(member)}
        {#if layout.rowHeight < MIN_TWO_LINE_HEIGHT}
          <text class="heading" x="-8" y={middle + 5} text-anchor="end">
            {name}
            <tspan class="small" class:conflict={isCrashed}>{note}</tspan>
          </text>
        {:else}
          <g class="row-label">
            <text class="heading" x="-46" y={middle + (note ? -3 : 5)} text-anchor="end">
              {name}
            </text>
            <text
              class="small"
              class:conflict={isCrashed}
              x="-46"
              y={middle + 13}
              text-anchor="end"
            >
              {note}
            </text>
          </g>
          <svg x="-25" y={middle - 1} overflow="visible">
            <g class="head" class:crashed={isCrashed}>
              <Machine isHeadOnly width={30} isSilent={isCrashed} gaze={[0.8, 0]} />
            </g>
          </svg>
        {/if}
        {#each cells as cell (cell.ballot)}
          <rect
            class="cell"
            class:shut={cell.isClosed}
            class:fresh={cell.isChanged}
            class:crashed={isCrashed}
            class:unknown={cell.isUnknown}
            class:chosen={cell.isChosen}
            class:conflict={cell.isChosen && view.hasDisagreement}
            class:cited={isCited(cell)}
            x={layout.getX(cell.ballot)}
            width={layout.cellWidth}
            y={layout.getTop(member)}
            height={layout.cellHeight}
            rx="3"
          />
          {#if cell.note}
            <text
              class="small"
              x={layout.getX(cell.ballot, 0.5)}
              y={middle + 5}
              text-anchor="middle"
            >
              <FittedText wordings={layout.fit(cell.note, { letterPx: 6.5, reservedPx: 10 })} />
            </text>
          {/if}
        {/each}
      {/each}
      {#each view.rows as { member, promisedBallot, cells } (member)}
        {#if promisedBallot !== null}
          <rect
            class="wall"
            data-shared-id="wall {member}"
            data-motion-phase="2"
            x={layout.getX(promisedBallot)}
            width="6"
            y={layout.getTop(member)}
            height={layout.cellHeight}
            rx="3"
            transform="translate(-5)"
          />
        {/if}
        {#each cells as cell (cell.ballot)}
          {#each cell.votes as value, i (value)}
            {@const place = getValuePlace(cell)}
            {@const offset = place === 'left' ? i + 0.9 : i - (cell.votes.length - 1) / 2}
            <SharedElement
              name="vote {cell.ballot} {member} {value}"
              from="2a {cell.ballot} {member} {value}"
              x={layout.getX(cell.ballot, place === 'left' ? 0 : place)}
              y={layout.getMiddle(member) - 1}
            >
              <g transform="translate({offset * pieceSize * 0.8})">
                <Value colour={getValueColour(value)} size={pieceSize} />
              </g>
            </SharedElement>
          {/each}
        {/each}
      {/each}
      {@render extra?.()}
    {/snippet}
  </Stage>
</div>

<style>
.ballot-grid :global(.sheet.names) {
  --names: max(var(--gutter-width), 8.8 * var(--min-font, 0px));
}
.focus {
  fill: var(--active-wash);
  stroke: var(--active-line);
  stroke-width: 2;
}
.heading {
  font-size: 14px;
  font-weight: 700;
}
.heading .small {
  font-weight: 400;
}
.ballot-grid text.chosen {
  fill: var(--ink);
  font-weight: 700;
}
.ballot-grid :is(text, tspan).small.conflict {
  fill: var(--danger-ink);
}
/* The card and well colours have too little contrast in dark mode. */
.cell {
  fill: light-dark(var(--card), var(--paper));
}
.cell.shut {
  fill: light-dark(color-mix(in oklab, var(--well), var(--rule)), var(--board));
  stroke: light-dark(transparent, var(--rule));
}
.cell.fresh {
  fill: var(--active-wash);
  stroke: var(--active-line);
}
.cell.crashed {
  fill-opacity: 0.5;
}
.head.crashed {
  opacity: 0.55;
}
.cell.unknown {
  fill: none;
  stroke: var(--edge);
  stroke-dasharray: 3 4;
}
.cell.chosen {
  stroke: var(--ink);
  stroke-width: 2.5;
}
.cell:is(.conflict, .cited) {
  stroke: var(--danger);
  stroke-width: 3;
}
.cell.cited {
  stroke-dasharray: 6 3;
}
@container (max-width: 559px) {
  .ballot-grid :global(.sheet.names) {
    --names: 100px;
  }
  .wide {
    display: none;
  }
  .row-label {
    transform: translate(13px);
  }
  .head {
    transform: translate(7px) scale(0.75);
  }
}
</style>
