<script lang="ts">
import type { Snippet } from 'svelte';
import { attachArrowKeys } from '../../../drawing/arrow-keys.ts';
import Hat from '../../../drawing/Hat.svelte';
import Machine from '../../../drawing/Machine.svelte';
import SharedElement from '../../../drawing/SharedElement.svelte';
import Stage from '../../../drawing/Stage.svelte';
import Value from '../../../drawing/Value.svelte';
import type { AnyFrame } from '../../../lab/timeline.ts';
import type { StageProps } from '../../../player/stage.ts';
import { leaderOf } from '../engine/game/messages.ts';
import type { GameAction } from '../engine/game/types.ts';
import { type AnswerView, answerView, harmlessView, SEARCHING } from './answer-view.ts';
import BoardPanel from './BoardPanel.svelte';
import { boardView, type CellView, type GameFrame } from './board-view.ts';
import { colourOf } from './colours.ts';
import ReasonMark from './ReasonMark.svelte';

/** A row for each acceptor, a column for each ballot, and what each has voted. */
const {
  frame,
  frames,
  scenario,
  controller,
  more,
}: StageProps & { /** Below the panel. */ more?: Snippet } = $props();
const now = $derived((frame as GameFrame).state);
const view = $derived(boardView(frame as GameFrame, controller?.selection.ballot));
const tried = $derived((controller?.refusedAction?.action ?? null) as GameAction | null);
/** What has come of a broken rule, at the frame where it was broken. */
let outcome = $state.raw<{ readonly at: AnyFrame; readonly answer: AnswerView } | null>(null);
const answer = $derived(
  outcome?.at === frame && !tried ? outcome.answer : answerView(now, view, tried),
);
/** The reasons against what was tried, by the cells that they are about. */
const reasons = $derived(
  answer.kind === 'refused'
    ? answer.reasons.flatMap(({ cells }, i) => cells.map((cell) => ({ ...cell, number: i + 1 })))
    : [],
);
const refused = $derived.by(() => {
  if (!tried || answer.kind !== 'refused' || !('ballot' in tried)) return null;
  const member = 'member' in tried ? tried.member : leaderOf(now, tried.ballot);
  return { member, ballot: tried.ballot };
});

/** CSS pixels: the ballots' numbers and leaders, then a row each; never over 340 in all. */
const HEAD = 40;
const row = $derived(Math.min(56, Math.floor(298 / view.rows.length)));
const y = (member: number) => HEAD + member * row;
const middle = (member: number) => y(member) + row / 2 - 2;
const columns = $derived(view.columns.length);
const left = (ballot: number) => `${(100 * ballot) / columns}%`;
const centre = (ballot: number) => `${(100 * (ballot + 0.49)) / columns}%`;
const width = $derived(`${98 / columns}%`);
const piece = $derived(row * 0.58);

/** What a cell shows: its votes, else a vote that may be cast, else what its leader proposes. */
function piecesIn({ votes, pending, hat }: CellView) {
  if (votes.length > 0) return votes.map((value) => ({ value, state: 'held' as const }));
  const value = pending ?? hat?.value ?? null;
  return value === null ? [] : [{ value, state: 'open' as const }];
}

/** Makes the move that was refused, and plays the shortest way to two winners that it opens. */
async function breakRule(move: GameAction) {
  controller?.act(move);
  const at = frame;
  outcome = { at, answer: SEARCHING };
  const { harmFrom } = await import('../check-client.ts');
  const harm = await harmFrom(at.state);
  outcome = harm.moves ? null : { at, answer: harmlessView(harm) };
  if (!harm.moves || frame !== at) return;
  for (const next of harm.moves) controller?.act(next);
  controller?.goToFrame(at.index);
  controller?.playToEnd('play');
}

function press(cell: CellView) {
  if (!cell.press) return;
  if (cell.press.type !== 'choose') return controller?.act(cell.press);
  controller?.select('ballot', cell.ballot);
  // Too early to choose: the answer says why.
  const { picks } = answerView(now, boardView(frame as GameFrame, cell.ballot), null);
  if (!picks.some((pick) => pick.may))
    controller?.act({ type: 'propose', ballot: cell.ballot, value: 0 });
}
</script>

<Stage label={scenario.engine.caption(frame.state, frame.events)} height={HEAD + row * view.rows.length + 2} hasLaneNames overlay={controller && presses}>
  {#snippet picture()}
    {#if view.focus !== null}
      <rect class="focus" data-shared-id="focus" x={left(view.focus)} {width} y="1" height={HEAD + row * view.rows.length - 2} rx="5" />
    {/if}
    {#each view.columns as { ballot, leader } (ballot)}
      <text class="strong mono" x={centre(ballot)} y="17" text-anchor="middle">{ballot}</text>
      <text class="small" x={centre(ballot)} y="33" text-anchor="middle">{leader}</text>
    {/each}
    {#each view.rows as { member, name, note, away, cells } (member)}
      <text class="name" class:picked={controller?.selection.member === member} x="-54" y={middle(member) + (away ? 5 : -1)} text-anchor="end">{name}</text>
      <text class="small note" data-shared-id="note {member}" data-motion-phase="2" x="-54" y={middle(member) + 15} text-anchor="end">{note}</text>
      <svg x="-28" y={middle(member)} overflow="visible"><Machine isHeadOnly width={Math.min(38, row - 12)} isSilent={away} gaze={[0.8, 0]} /></svg>
      {#each cells as cell (cell.ballot)}
        <rect
          class="cell"
          class:shut={cell.shut}
          class:legal={controller && cell.legal}
          class:useful={controller && cell.useful}
          class:fresh={cell.fresh}
          class:refused={refused?.member === member && refused.ballot === cell.ballot}
          data-shared-id="cell {member} {cell.ballot}"
          data-motion-phase="2"
          x={left(cell.ballot)}
          {width}
          y={y(member)}
          height={row - 4}
          rx="3"
        />
      {/each}
    {/each}
    {#each view.rows as { member, wall } (member)}
      {#if wall !== null}
        <rect class="wall" data-shared-id="wall {member}" data-motion-phase="2" x={left(wall)} width="7" y={y(member) - 2} height={row} transform="translate(-6)" />
      {/if}
    {/each}
    {#each view.rows as { member, cells } (member)}
      {#each cells as cell (cell.ballot)}
        {#each piecesIn(cell) as { value, state }, i (value)}
          <SharedElement name="vote {cell.ballot} {member} {value}" from="2a {cell.ballot} {member} {value}" x={centre(cell.ballot)} y={middle(member) + (cell.hat ? 5 : 0) - i * 9} isDelayed={state === 'open'}>
            <Value colour={colourOf(value)} size={cell.hat ? piece * 0.86 : piece} {state} />
          </SharedElement>
        {/each}
        {#if cell.hat && cell.hat.state !== 'idle'}
          <SharedElement name="hat {cell.ballot}" x={centre(cell.ballot)} y={middle(member) + (piecesIn(cell).length > 0 ? 5 - piece * 0.36 : 6)} isDelayed>
            <Hat width={piece * 0.92} />
          </SharedElement>
        {/if}
      {/each}
    {/each}
    {#each reasons as { number, member, ballot } (`${number} ${member} ${ballot}`)}
      <ReasonMark {number} x={left(ballot)} y={y(member)} />
    {/each}
  {/snippet}
  {#snippet panel()}
    <BoardPanel {answer} {view} run={frames as readonly GameFrame[]} state={now} play={controller} onbreak={breakRule} />
    {@render more?.()}
  {/snippet}
</Stage>

{#snippet presses()}
  <div data-arrows="" {@attach attachArrowKeys(columns)}>
    {#each view.rows as { member, cells } (member)}
      {#each cells as cell (cell.ballot)}
        <button
          type="button"
          data-name="cell-{member}-{cell.ballot}"
          aria-label={cell.says}
          style="left: {left(cell.ballot)}; width: {width}; top: {y(member)}px; height: {row - 4}px"
          onclick={() => press(cell)}
        ></button>
      {/each}
    {/each}
  </div>
  <div>
    {#each view.rows as { member, name, note } (member)}
      {@const picked = controller?.selection.member === member}
      <button
        type="button"
        data-name="member-{member}"
        aria-pressed={picked}
        aria-label="{name}, {note}. Press to pick it out."
        style="right: 100%; width: var(--names); top: {y(member)}px; height: {row - 4}px"
        onclick={() => controller?.select('member', picked ? null : member)}
      ></button>
    {/each}
    {#each view.columns as { ballot, leader } (ballot)}
      {@const picked = controller?.selection.ballot === ballot}
      <button
        type="button"
        data-name="ballot-{ballot}"
        aria-pressed={picked}
        aria-label="Ballot {ballot}, led by {leader}. Press to look at it."
        style="left: {left(ballot)}; width: {width}; top: 0; height: {HEAD - 2}px"
        onclick={() => controller?.select('ballot', picked ? null : ballot)}
      ></button>
    {/each}
  </div>
{/snippet}

<style>
  .focus {
    fill: var(--active-wash);
    stroke: var(--active-line);
    stroke-width: 1.5;
  }
  .name {
    font-size: 16px;
    font-weight: 700;
  }
  .name.picked {
    fill: var(--accent);
    text-decoration: underline;
  }
  /* In the dark a card and a well are too close to each other. */
  .cell {
    fill: light-dark(var(--card), var(--paper));
  }
  .cell.shut {
    fill: light-dark(var(--well), var(--board));
    stroke: light-dark(transparent, var(--rule));
  }
  .cell.legal {
    stroke: var(--accent);
  }
  .cell.useful {
    stroke-width: 3;
  }
  .cell.fresh {
    stroke: var(--active-line);
    stroke-width: 3;
  }
  .cell.refused {
    stroke: var(--danger);
    stroke-width: 3;
  }
  @container (max-width: 559px) {
    .note {
      display: none;
    }
  }
</style>
