<script lang="ts">
import { describePicture } from '#drawing/description.svelte.ts';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { getLeader } from '../engine/game/messages.ts';
import { memberName, valueName } from '../engine/game/names.ts';
import type { GameAction } from '../engine/game/types.ts';
import { createBoardView } from './board/board-view.ts';
import { describeCell, getCellAction } from './board/cell-actions.ts';
import { type CellMove, listCellMoves } from './board/cell-moves.ts';
import { getValueColour } from './colours.ts';
import { describeGrid } from './grid/describe-grid.ts';
import type { GridCell } from './grid/grid-view.ts';

/**
 * Board of the one-rule challenges, for newcomers: each legal move is a labelled button, and there
 * are no hints.
 */
const stage = getStage<typeof gameEngine>();
const { frame, controller } = $derived(stage);
const gameState = $derived(frame.state);
const view = $derived(
  createBoardView(frame, { columns: gameState.config.board.ballots, focusedBallot: null }),
);
const hasAmnesia = $derived(gameState.config.board.broken === 'amnesia');
const hasDisagreement = $derived(view.hasDisagreement);
const VERBS = { ask: 'prepare', promise: 'promise', propose: 'propose', vote: 'accept' } as const;

/** CSS pixels: the ballots and their leaders, then a row each, in which two buttons fit one over the other. */
const HEADER_HEIGHT = 40;
const ROW_HEIGHT = 80;
const y = (member: number) => HEADER_HEIGHT + member * ROW_HEIGHT;
const middle = (member: number) => y(member) + ROW_HEIGHT / 2 - 2;
const columns = $derived(view.columns.length);
const columnX = (ballot: number, share = 0) => `${(100 * (ballot + 0.98 * share)) / columns}%`;
const width = $derived(`${98 / columns}%`);
/** Row of the latest event, towards which the drawn eyes turn. */
const gazeTarget = $derived(
  view.rows.findIndex(({ cells }) => cells.some(({ isChanged }) => isChanged)),
);

const listMoves = ({ member, ballot }: GridCell) =>
  hasDisagreement ? [] : listCellMoves(gameState, member, ballot);
/** Centres votes in their cell, or moves them left if the cell has buttons. */
function getVoteX(cell: GridCell, vote: number): string {
  const share = listMoves(cell).length > 0 ? 0.2 : (vote + 0.5) / cell.votes.length;
  return columnX(cell.ballot, share);
}

const describeMove = (name: string, ballot: number, { verb, value }: CellMove) =>
  `${name}, ballot ${ballot}: ${VERBS[verb]}${value === null ? '' : ` ${valueName(value)}`}`;

function act(action: GameAction | null): void {
  if (action !== null) controller?.act(action);
}

describePicture(() => describeGrid(view));
</script>

<Stage
  height={HEADER_HEIGHT + ROW_HEIGHT * view.rows.length + 2}
  hasLaneNames
  overlay={controller && presses}
>
  {#snippet picture()}
    <text class="heading" x="-8" y="33" text-anchor="end">Acceptors</text>
    {#each view.columns as { ballot } (ballot)}
      <text class="label ballot" x={columnX(ballot, 0.5)} y="16" text-anchor="middle">
        Ballot {ballot}
      </text>
      <text class="small" x={columnX(ballot, 0.5)} y="33" text-anchor="middle">
        proposer {memberName(getLeader(gameState, ballot))}
      </text>
    {/each}
    {#each view.rows as { member, name, isCrashed, cells } (member)}
      {@const machineY = middle(member) - (hasAmnesia ? 16 : 0)}
      <text class="name" x="-58" y={machineY + 6} text-anchor="end">{name}</text>
      <svg x="-30" y={machineY} overflow="visible">
        <Machine
          isHeadOnly
          width={hasAmnesia ? 38 : 42}
          isSilent={isCrashed}
          gaze={[0.8, gazeTarget < 0 ? 0 : Math.sign(gazeTarget - member)]}
        />
      </svg>
      {#each cells as cell (cell.ballot)}
        <rect
          class="cell"
          class:shut={cell.isClosed}
          class:fresh={cell.isChanged}
          class:saved={cell.isChosen}
          class:lost={hasDisagreement && cell.isChosen}
          data-shared-id="cell {member} {cell.ballot}"
          data-motion-phase="2"
          x={columnX(cell.ballot)}
          {width}
          y={y(member)}
          height={ROW_HEIGHT - 4}
          rx="3"
        />
      {/each}
    {/each}
    {#each view.rows as { member, promisedBallot, cells } (member)}
      {#if promisedBallot !== null}
        <rect
          class="wall"
          data-shared-id="wall {member}"
          data-motion-phase="2"
          x={columnX(promisedBallot)}
          width="7"
          y={y(member) - 2}
          height={ROW_HEIGHT}
          transform="translate(-6)"
        />
      {/if}
      {#each cells as cell (cell.ballot)}
        {#each cell.votes as value, i (value)}
          <SharedElement
            name="vote {cell.ballot} {member} {value}"
            x={getVoteX(cell, i)}
            y={middle(member)}
          >
            <Value colour={getValueColour(value)} size={cell.votes.length > 1 ? 32 : 36} />
          </SharedElement>
        {/each}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet presses()}
  <ul class="moves">
    {#each view.rows as { member, name, cells } (member)}
      {#if hasAmnesia && !hasDisagreement}
        <li
          style="right: 100%; width: var(--names); top: {y(member)}px; height: {ROW_HEIGHT - 4}px"
          class="restart"
        >
          <button
            type="button"
            class="move"
            data-name="restart-{member}"
            aria-label="{name}: restart without its state"
            onclick={() => act({ type: 'crash', member })}
          >
            restart
          </button>
        </li>
      {/if}
      {#each cells as cell (cell.ballot)}
        <li
          style="left: {columnX(cell.ballot)}; width: {width}; top: {y(
            member,
          )}px; height: {ROW_HEIGHT - 4}px"
          class:holds={cell.votes.length > 0}
        >
          {#each listMoves(cell) as move (`${move.verb} ${move.value}`)}
            <button
              type="button"
              class="move"
              data-name="{move.verb}-{member}-{cell.ballot}{move.value === null
                ? ''
                : `-${valueName(move.value)}`}"
              aria-label={describeMove(name, cell.ballot, move)}
              onclick={() => act(move.action)}
            >
              {VERBS[move.verb]}
              {#if move.value !== null}<svg
                  width="24"
                  height="26"
                  viewBox="-12 -12 24 26"
                  aria-hidden="true"
                >
                  <Value colour={getValueColour(move.value)} size={20} />
                </svg>{/if}
            </button>
          {:else}
            <button
              type="button"
              class="idle"
              data-name="cell-{member}-{cell.ballot}"
              aria-label={describeCell(cell)}
              onclick={() => act(getCellAction(gameState, cell))}
            ></button>
          {/each}
        </li>
      {/each}
    {/each}
  </ul>
{/snippet}

<style>
.name {
  font-size: 17px;
  font-weight: 700;
}
.heading {
  font-size: 14px;
  font-weight: 700;
}
.ballot {
  font-weight: 700;
}
/* The card and well colours have too little contrast in dark mode. */
.cell {
  fill: light-dark(var(--card), var(--paper));
}
.cell.shut {
  fill: light-dark(var(--well), var(--board));
  stroke: light-dark(transparent, var(--rule));
}
.cell.fresh {
  stroke: var(--active-line);
  stroke-width: 3;
}
.cell.saved {
  stroke: var(--ink);
  stroke-width: 3;
}
.cell.lost {
  stroke: var(--danger);
  stroke-width: 4;
}
.moves {
  margin: 0;
  padding: 0;
  list-style: none;
}
li {
  position: absolute;
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  align-content: center;
  justify-content: center;
  gap: 4px 10px;
}
/* Buttons go beside the cell's existing vote. */
.holds:has(.move) {
  flex-wrap: nowrap;
  padding-left: 13%;
}
.restart {
  align-content: end;
  justify-content: end;
  padding: 0 9px 3px 0;
}
button {
  border: 0;
  border-radius: 5px;
  background: none;
  color: inherit;
  font-weight: 650;
  cursor: pointer;
}
.idle {
  position: absolute;
  inset: 0;
}
.move {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  min-height: 40px;
  padding: 0 12px;
  background: var(--accent-wash);
  color: var(--accent);
  box-shadow: 0 3px 0 var(--accent);
  font-size: 15px;
  line-height: 1;
}
.move:hover {
  background: var(--accent);
  color: var(--on-accent);
}
.restart .move {
  min-height: 26px;
}
/* Buttons are stacked if two do not fit side by side. */
@container (max-width: 839px) {
  .move {
    min-height: 32px;
    padding: 0 8px;
  }
}
@container (max-width: 559px) {
  .move {
    gap: 3px;
    padding: 0 5px;
    font-size: 13px;
  }
  .holds .move {
    flex-direction: column;
    justify-content: center;
    min-height: 56px;
    padding: 0 3px;
  }
}
</style>
