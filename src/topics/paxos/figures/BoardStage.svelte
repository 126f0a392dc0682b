<script lang="ts">
import type { Snippet } from 'svelte';
import { attachArrowKeys } from '#drawing/arrow-keys.ts';
import Hat from '#drawing/Hat.svelte';
import Machine from '#drawing/Machine.svelte';
import SharedElement from '#drawing/SharedElement.svelte';
import Stage from '#drawing/Stage.svelte';
import Value from '#drawing/Value.svelte';
import type { StageProps } from '#player/stage.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { getLeader } from '../engine/game/messages.ts';
import type { GameAction } from '../engine/game/types.ts';
import BoardLegend, { type BoardMark } from './BoardLegend.svelte';
import BoardPanel from './board/BoardPanel.svelte';
import { type CellView, createBoardView } from './board/board-view.ts';
import {
  createFeedbackView,
  createNoViolationView,
  type FeedbackView,
  SEARCHING_VIEW,
} from './board/feedback-view.ts';
import { toPlainView } from './board/plain-view.ts';
import { getValueColour } from './colours.ts';
import ReasonMark from './ReasonMark.svelte';

interface Props extends StageProps<typeof gameEngine> {
  /** Content at the end of the panel. */
  more?: Snippet;
  settings?: Snippet;
  /** Whether the picture is reduced by `toPlainView`, and the panel with it. */
  isPlain?: boolean;
}

/** A row for each acceptor, a column for each ballot, and what each has voted. */
const { frame, frames, controller, more, settings, isPlain = false }: Props = $props();
const gameState = $derived(frame.state);
const view = $derived(createBoardView(frame, controller?.selection.ballot));
const pictureView = $derived(isPlain ? toPlainView(view) : view);
const refusedAction = $derived(controller?.refusedAction?.action ?? null);
/** Search status after a forced action, and the frame of that action. */
let outcome = $state.raw<{ readonly at: typeof frame; readonly feedback: FeedbackView } | null>(
  null,
);
const feedback = $derived(
  outcome?.at === frame && !refusedAction
    ? outcome.feedback
    : createFeedbackView(gameState, view, refusedAction),
);
/** A plain board with phase 1 gives no proposal away: it only responds to the reader's presses. */
const showsFeedback = $derived(
  !isPlain ||
    !view.hasPhase1 ||
    refusedAction !== null ||
    outcome?.at === frame ||
    controller?.selection.ballot !== undefined,
);
const marks = $derived.by((): readonly BoardMark[] => {
  const promises = view.hasPhase1 ? (['promise'] as const) : [];
  if (isPlain) return ['leader', 'vote', ...promises];
  const moves = controller ? (['legal', 'useful'] as const) : [];
  return ['leader', 'vote', 'possible', ...promises, 'closed', ...moves, 'changed'];
});
/** Numbered refusal reasons, one entry per cell that they refer to. */
const reasons = $derived(
  feedback.kind === 'refused'
    ? feedback.reasons.flatMap(({ cells }, i) => cells.map((cell) => ({ ...cell, number: i + 1 })))
    : [],
);
const refusedCell = $derived.by(() => {
  if (!refusedAction || feedback.kind !== 'refused' || !('ballot' in refusedAction)) return null;
  const member =
    'member' in refusedAction ? refusedAction.member : getLeader(gameState, refusedAction.ballot);
  return { member, ballot: refusedAction.ballot };
});

/**
 * Height in CSS pixels of the ballot numbers and leaders. With the rows the board is at most 340.
 */
const HEADER_HEIGHT = 40;
const rowHeight = $derived(Math.min(88, Math.floor(298 / view.rows.length)));
const y = (member: number) => HEADER_HEIGHT + member * rowHeight;
const middle = (member: number) => y(member) + rowHeight / 2 - 2;
const columns = $derived(view.columns.length);
/** Number of column widths in the picture. A single column at full width would look like rows. */
const slots = $derived(columns === 1 ? 2 : columns);
const left = (ballot: number) => `${(100 * ballot) / slots}%`;
const centre = (ballot: number) => `${(100 * (ballot + 0.49)) / slots}%`;
const width = $derived(`${98 / slots}%`);
const pieceSize = $derived(Math.min(56, rowHeight) * 0.58);

/** Lists a cell's votes, or else its pending vote, or else the leader's proposal. */
function listPieces({ votes, pendingVote, hat }: CellView) {
  if (votes.length > 0) return votes.map((value) => ({ value, state: 'held' as const }));
  const value = pendingVote ?? hat?.value ?? null;
  return value === null ? [] : [{ value, state: 'open' as const }];
}

/** Forces the refused move, then plays the shortest path to two chosen values. */
async function breakRule(move: GameAction) {
  controller?.act(move);
  const at = frame;
  outcome = { at, feedback: SEARCHING_VIEW };
  const { searchDisagreement } = await import('../workers/check-client.ts');
  const result = await searchDisagreement(at.state);
  outcome = result.moves ? null : { at, feedback: createNoViolationView(result) };
  if (!result.moves || frame !== at) return;
  for (const next of result.moves) controller?.act(next);
  controller?.goToFrame(at.index);
  controller?.playToEnd('story');
}

function pressCell(cell: CellView) {
  if (!cell.intent) return;
  if (cell.intent.type !== 'choose') return controller?.act(cell.intent);
  controller?.select('ballot', cell.ballot);
  // No proposal is legal yet: attempt one to show the refusal.
  const { options } = createFeedbackView(gameState, createBoardView(frame, cell.ballot), null);
  if (!options.some((option) => option.isLegal))
    controller?.act({ type: 'propose', ballot: cell.ballot, value: 0 });
}
</script>

<Stage
  height={HEADER_HEIGHT + rowHeight * view.rows.length + 2}
  hasLaneNames
  overlay={controller && presses}
  panelWidth={isPlain ? 300 : 420}
  {settings}
>
  {#snippet picture()}
    {#if pictureView.focusedBallot !== null}
      <rect
        class="focus"
        data-shared-id="focus"
        x={left(pictureView.focusedBallot)}
        {width}
        y="1"
        height={HEADER_HEIGHT + rowHeight * view.rows.length - 2}
        rx="5"
      />
    {/if}
    {#each view.columns as { ballot, leader } (ballot)}
      <text class="strong mono" x={centre(ballot)} y="17" text-anchor="middle">{ballot}</text>
      <text class="small" x={centre(ballot)} y="33" text-anchor="middle">{leader}</text>
    {/each}
    {#each pictureView.rows as { member, name, note, isCrashed, cells } (member)}
      <text
        class="name"
        class:picked={controller?.selection.member === member}
        x="-54"
        y={middle(member) + (note ? -1 : 5)}
        text-anchor="end"
      >
        {name}
      </text>
      <text
        class="small note"
        data-shared-id="note {member}"
        data-motion-phase="2"
        x="-54"
        y={middle(member) + 15}
        text-anchor="end"
      >
        {note}
      </text>
      <svg x="-28" y={middle(member)} overflow="visible">
        <Machine
          isHeadOnly
          width={Math.min(38, rowHeight - 12)}
          isSilent={isCrashed}
          gaze={[0.8, 0]}
        />
      </svg>
      {#each cells as cell (cell.ballot)}
        <rect
          class="cell"
          class:shut={cell.isClosed}
          class:legal={controller && cell.isLegal}
          class:useful={controller && cell.isHinted}
          class:fresh={cell.isChanged}
          class:refused={refusedCell?.member === member && refusedCell.ballot === cell.ballot}
          data-shared-id="cell {member} {cell.ballot}"
          data-motion-phase="2"
          x={left(cell.ballot)}
          {width}
          y={y(member)}
          height={rowHeight - 4}
          rx="3"
        />
      {/each}
    {/each}
    {#each pictureView.rows as { member, promisedBallot } (member)}
      {#if promisedBallot !== null}
        <rect
          class="wall"
          data-shared-id="wall {member}"
          data-motion-phase="2"
          x={left(promisedBallot)}
          width="7"
          y={y(member) - 2}
          height={rowHeight}
          transform="translate(-6)"
        />
      {/if}
    {/each}
    {#each pictureView.rows as { member, cells } (member)}
      {#each cells as cell (cell.ballot)}
        {@const pieces = listPieces(cell)}
        {#each pieces as { value, state }, i (value)}
          <SharedElement
            name="vote {cell.ballot} {member} {value}"
            from="2a {cell.ballot} {member} {value}"
            x={centre(cell.ballot)}
            y={middle(member) + (cell.hat ? 5 : 0)}
            isDelayed={state === 'open'}
          >
            <g
              class:tinted={isPlain}
              transform="translate({(i - (pieces.length - 1) / 2) * pieceSize * 0.8})"
            >
              <Value
                colour={getValueColour(value)}
                size={cell.hat ? pieceSize * 0.86 : pieceSize}
                {state}
              />
            </g>
          </SharedElement>
        {/each}
        {#if cell.hat && (cell.hat.state !== 'idle' || !view.hasPhase1)}
          <SharedElement
            name="hat {cell.ballot}"
            x={centre(cell.ballot)}
            y={middle(member) + (pieces.length > 0 ? 5 - pieceSize * 0.36 : 6)}
            isDelayed
          >
            <Hat width={pieceSize * 0.92} />
          </SharedElement>
        {/if}
      {/each}
    {/each}
    {#each reasons as { number, member, ballot } (`${number} ${member} ${ballot}`)}
      <ReasonMark {number} x={left(ballot)} y={y(member)} />
    {/each}
  {/snippet}
  {#snippet panel()}
    <BoardPanel
      feedback={showsFeedback ? feedback : null}
      {view}
      {frames}
      state={gameState}
      {controller}
      {isPlain}
      onbreak={breakRule}
    />
    {@render more?.()}
  {/snippet}
  {#snippet legend()}<BoardLegend {marks} />{/snippet}
</Stage>

{#snippet presses()}
  <div data-arrows="" {@attach attachArrowKeys(columns)}>
    {#each view.rows as { member, cells } (member)}
      {#each cells as cell (cell.ballot)}
        <button
          type="button"
          data-name="cell-{member}-{cell.ballot}"
          aria-label={cell.ariaLabel}
          style="left: {left(cell.ballot)}; width: {width}; top: {y(member)}px; height: {rowHeight -
            4}px"
          onclick={() => pressCell(cell)}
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
        style="right: 100%; width: var(--names); top: {y(member)}px; height: {rowHeight - 4}px"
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
        style="left: {left(ballot)}; width: {width}; top: 0; height: {HEADER_HEIGHT - 2}px"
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
/* The plain picture's only open piece is a proposal, whose colour has to be visible. */
.tinted :global(.value.open .top) {
  fill: var(--face);
  fill-opacity: 0.6;
}
.name {
  font-size: 16px;
  font-weight: 700;
}
.name.picked {
  fill: var(--accent);
  text-decoration: underline;
}
/* The card and well colours have too little contrast in dark mode. */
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
