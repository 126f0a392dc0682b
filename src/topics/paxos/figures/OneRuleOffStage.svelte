<script lang="ts">
import { tick } from 'svelte';
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import Value from '../../../drawing/Value.svelte';
import type { StageProps } from '../../../player/stage.ts';
import { valueName } from '../engine/game/names.ts';
import { membersOf } from '../engine/spec/board.ts';
import { chosenAt } from '../engine/spec/chosen.ts';
import { boardView, type CellView, type GameFrame } from './board-view.ts';
import { type CellMove, cellMoves } from './cell-moves.ts';
import { colourOf } from './colours.ts';

/**
 * The board as a game for somebody who has never seen it: whatever may be done is a button that
 * says so, and nothing shows the way.
 */
const { frame, scenario, controller }: StageProps = $props();
const now = $derived((frame as GameFrame).state);
const view = $derived(boardView(frame as GameFrame, undefined));
const forgets = $derived(now.config.board.broken === 'amnesia');
const chosen = $derived(chosenAt(now.spec));
const over = $derived(new Set(chosen.map(({ value }) => value)).size > 1);

/** CSS pixels: the ballots and their leaders, then a row each, in which two buttons fit one over the other. */
const HEAD = 40;
const ROW = 80;
const y = (member: number) => HEAD + member * ROW;
const middle = (member: number) => y(member) + ROW / 2 - 2;
const columns = $derived(view.columns.length);
const across = (ballot: number, share = 0) => `${(100 * (ballot + 0.98 * share)) / columns}%`;
const width = $derived(`${98 / columns}%`);
/** The row in which something has just happened: all eyes are on it. */
const seen = $derived(view.rows.findIndex(({ cells }) => cells.some(({ fresh }) => fresh)));

const movesIn = ({ member, ballot }: CellView) => (over ? [] : cellMoves(now, member, ballot));
const wins = ({ member, ballot }: CellView) =>
  chosen.some((c) => c.ballot === ballot && membersOf(c.quorum).includes(member));
/** In the middle of their cell, or on its left where there is something to be done beside them. */
function placeOf(cell: CellView, vote: number): string {
  const share = movesIn(cell).length > 0 ? 0.2 : (vote + 0.5) / cell.votes.length;
  return across(cell.ballot, share);
}

const says = (name: string, ballot: number, { verb, value }: CellMove) =>
  `${name}, ballot ${ballot}: ${verb}${value === null ? '' : ` ${valueName(value)}`}`;

/** What a cell that offers nothing is asked for all the same; the answer says why not. */
function wishIn({ press, ballot }: CellView) {
  return press?.type === 'choose' ? { type: 'propose', ballot, value: 0 } : press;
}

/** A move takes away the button that made it, and the keyboard's place must not go with it. */
async function act(event: Event, action: unknown) {
  const button = event.currentTarget as HTMLElement;
  const cell = button.closest('li');
  controller?.act(action);
  await tick();
  if (!button.isConnected) cell?.querySelector('button')?.focus();
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEAD + ROW * view.rows.length + 2} hasLaneNames overlay={controller && presses}>
  {#snippet picture()}
    {#each view.columns as { ballot, leader } (ballot)}
      <text class="label ballot" x={across(ballot, 0.5)} y="16" text-anchor="middle">ballot {ballot}</text>
      <text class="small" x={across(ballot, 0.5)} y="33" text-anchor="middle">{leader} leads</text>
    {/each}
    {#each view.rows as { member, name, away, cells } (member)}
      {@const place = middle(member) - (forgets ? 16 : 0)}
      <text class="name" x="-58" y={place + 6} text-anchor="end">{name}</text>
      <svg x="-30" y={place} overflow="visible"><Machine isHeadOnly width={forgets ? 38 : 42} isSilent={away} gaze={[0.8, seen < 0 ? 0 : Math.sign(seen - member)]} /></svg>
      {#each cells as cell (cell.ballot)}
        <rect
          class="cell"
          class:shut={cell.shut}
          class:fresh={cell.fresh}
          class:saved={wins(cell)}
          class:lost={over && wins(cell)}
          data-shared-id="cell {member} {cell.ballot}"
          data-motion-phase="2"
          x={across(cell.ballot)}
          {width}
          y={y(member)}
          height={ROW - 4}
          rx="3"
        />
      {/each}
    {/each}
    {#each view.rows as { member, wall, cells } (member)}
      {#if wall !== null}
        <rect class="wall" data-shared-id="wall {member}" data-motion-phase="2" x={across(wall)} width="7" y={y(member) - 2} height={ROW} transform="translate(-6)" />
      {/if}
      {#each cells as cell (cell.ballot)}
        {#each cell.votes as value, i (value)}
          <SharedElement name="vote {cell.ballot} {member} {value}" x={placeOf(cell, i)} y={middle(member)}><Value colour={colourOf(value)} size={cell.votes.length > 1 ? 32 : 36} /></SharedElement>
        {/each}
      {/each}
    {/each}
  {/snippet}
</Stage>

{#snippet presses()}
  <ul class="moves">
    {#each view.rows as { member, name, cells } (member)}
      {#if forgets && !over}
        <li style="right: 100%; width: var(--names); top: {y(member)}px; height: {ROW - 4}px" class="restart">
          <button type="button" class="move" data-name="restart-{member}" aria-label="{name}: restart, and forget" onclick={(event) => act(event, { type: 'crash', member })}>restart</button>
        </li>
      {/if}
      {#each cells as cell (cell.ballot)}
        <li style="left: {across(cell.ballot)}; width: {width}; top: {y(member)}px; height: {ROW - 4}px" class:holds={cell.votes.length > 0}>
          {#each movesIn(cell) as move (`${move.verb} ${move.value}`)}
            <button
              type="button"
              class="move"
              data-name="{move.verb}-{member}-{cell.ballot}{move.value === null ? '' : `-${valueName(move.value)}`}"
              aria-label={says(name, cell.ballot, move)}
              onclick={(event) => act(event, move.action)}
            >
              {move.verb}
              {#if move.value !== null}<svg width="24" height="26" viewBox="-12 -12 24 26" aria-hidden="true"><Value colour={colourOf(move.value)} size={20} /></svg>{/if}
            </button>
          {:else}
            <button type="button" class="idle" data-name="cell-{member}-{cell.ballot}" aria-label={cell.says} onclick={(event) => act(event, wishIn(cell))}></button>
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
  .ballot {
    font-weight: 700;
  }
  /* In the dark a card and a well are too close to each other. */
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
  /* Beside a vote that lies there. */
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
  /* Where two do not fit beside each other, they stand one over the other. */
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
