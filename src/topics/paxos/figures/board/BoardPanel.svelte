<script lang="ts">
import Value from '#drawing/Value.svelte';
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { formatMembers, valueName } from '../../engine/game/names.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import { listMembers } from '../../engine/spec/model-config.ts';
import { getValueColour } from '../colours.ts';
import type { BoardView, ChipView, GameFrame } from './board-view.ts';
import type { FeedbackView } from './feedback-view.ts';
import { createInFlightViews, describePromiseSenders } from './in-flight-view.ts';

/**
 * Side panel of the board: hint or refusal, messages in flight, and values that can still be
 * chosen.
 */
interface Props {
  feedback: FeedbackView;
  view: BoardView;
  /** All frames of the branch: the panel keeps the height that the fullest needs. */
  frames: readonly GameFrame[];
  state: GameState;
  controller: StageController<typeof gameEngine> | undefined;
  /** Called with the `anyway` action that forces a refused move. */
  onbreak: (move: GameAction) => void;
}
const { feedback, view, frames, state, controller, onbreak }: Props = $props();

/** Moves the focus to the figure first, since the button disappears with the refusal. */
function breakRule({ currentTarget }: Event, move: GameAction) {
  (currentTarget as Element).closest<HTMLElement>('.figure')?.focus({ preventScroll: true });
  onbreak(move);
}

const listInFlight = (gameState: GameState) =>
  view.rows.flatMap(({ member, name }) =>
    createInFlightViews(gameState, member).messages.map((message) => ({ name, ...message })),
  );
const messages = $derived(listInFlight(state));
const staleTotal = $derived(
  view.rows.reduce((sum, { member }) => sum + createInFlightViews(state, member).staleCount, 0),
);
/** A line holds two messages. */
const lineCount = $derived(
  Math.ceil(Math.max(1, ...frames.map((f) => listInFlight(f.state).length)) / 2),
);

function describeChip(ballot: number, { value, state: status, isSafe, quorum }: ChipView): string {
  const voters = formatMembers(listMembers(quorum));
  const outlook = {
    dead: 'can no longer win',
    open: `can still win, by ${voters}`,
    live: `can still win, by ${voters}`,
    locked: `has won, by ${voters}`,
  }[status];
  return `${valueName(value)} ${outlook} in ballot ${ballot}${isSafe ? ', and is safe there' : ''}`;
}
const CHIP_STYLES = { dead: 'trail', open: 'open', live: 'held', locked: 'held' } as const;
</script>

<div class="board-panel">
  <section class="answer" class:refused={feedback.kind === 'refused'}>
    <div class="head">
      <h3>{feedback.title}</h3>
      {#if controller && feedback.forceAction}
        {@const move = feedback.forceAction}
        <button
          type="button"
          data-name="anyway"
          class="anyway"
          onclick={(event) => breakRule(event, move)}
        >
          Do it anyway
        </button>
      {/if}
    </div>
    {#if feedback.rule}<p><strong>The rule:</strong> {feedback.rule}</p>{/if}
    {#if feedback.kind === 'refused'}
      <ol>
        {#each feedback.reasons as { text } (text)}<li>{text}</li>{/each}
      </ol>
    {:else}
      {#each feedback.reasons as { text } (text)}<p>{text}</p>{/each}
    {/if}
    {#if controller}
      <p class="choices">
        {#each feedback.options as { value, action, isLegal, label } (value)}
          <button
            type="button"
            data-name="pick-{value}"
            class:may={isLegal}
            onclick={() => controller.act(action)}
          >
            <svg width="26" height="28" viewBox="-13 -13 26 28" aria-hidden="true">
              <Value colour={getValueColour(value)} size={20} state={isLegal ? 'held' : 'open'} />
            </svg>
            {label}
          </button>
        {/each}
        {#if feedback.hintAction}
          {@const move = feedback.hintAction}
          <button type="button" data-name="hint" class="may" onclick={() => controller.act(move)}>
            Make the move
          </button>
        {/if}
      </p>
    {/if}
  </section>
  <section style:min-height="{30 + lineCount * 46}px">
    <h3>On their way</h3>
    {#if messages.length === 0}<p>No message.</p>{/if}
    <ul>
      {#each messages as { sharedId, from, to, name, action, text, value, suffix } (sharedId)}
        <li data-shared-id={sharedId} data-from={from} data-to={to}>
          <button
            type="button"
            class="has-content"
            disabled={!controller}
            onclick={() => controller?.act(action)}
          >
            <b>{name}</b>
            <span>{text}</span>
            {#if value !== null}
              <svg
                width="20"
                height="22"
                viewBox="-10 -10 20 22"
                role="img"
                aria-label={valueName(value)}
              >
                <Value colour={getValueColour(value)} size={16} />
              </svg>
            {/if}
            <span>{suffix}</span>
            {#if controller}<span class="visually-hidden">. Press to deliver it.</span>{/if}
          </button>
        </li>
      {/each}
    </ul>
    {#if staleTotal > 0}<p class="soft">{staleTotal} more will come too late.</p>{/if}
  </section>
  <section>
    <h3>{state.crashed === 0 ? 'What can still win' : 'What can win if all come back'}</h3>
    <table>
      <thead>
        <tr>
          {#each view.columns as { ballot } (ballot)}<th
              scope="col"
              class:focused={ballot === view.focusedBallot}
            >
              {ballot}
            </th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each { length: view.columns[0]?.chips.length ?? 0 }, value}
          <tr>
            {#each view.columns as { ballot, chips } (ballot)}
              {@const chip = chips[value]!}
              <td>
                <svg
                  class:safe={chip.isSafe}
                  class:dead={chip.state === 'dead'}
                  width="26"
                  height="26"
                  viewBox="-13 -13 26 26"
                  role="img"
                  aria-label={describeChip(ballot, chip)}
                >
                  <title>{describeChip(ballot, chip)}</title>
                  <Value colour={getValueColour(value)} size={16} state={CHIP_STYLES[chip.state]} />
                </svg>
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if view.hasPhase1 && view.focusedBallot !== null}
      <p class="soft">
        {describePromiseSenders(state, view.focusedBallot)}: {view.promisesSummary}.
      </p>
    {/if}
  </section>
</div>

<style>
.board-panel {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 18px 30px;
}
.answer {
  min-height: 150px;
}
.refused h3 {
  color: var(--danger-ink);
}
ol {
  margin: 4px 0;
  padding-left: 20px;
}
.choices,
ul {
  display: flex;
  flex-wrap: wrap;
  gap: 6px;
  margin: 8px 0 0;
  padding: 0;
  list-style: none;
}
button {
  display: inline-flex;
  align-items: center;
  gap: 5px;
}
.head {
  display: flex;
  flex-wrap: wrap;
  align-items: center;
  gap: 4px 8px;
}
.anyway {
  border-color: var(--danger);
  color: var(--danger-ink);
}
.may {
  border-color: var(--accent);
  color: var(--accent);
}
li {
  list-style: none;
}
li button {
  font-weight: 400;
}
li button:disabled {
  border-color: var(--rule);
  color: inherit;
}
.soft {
  color: var(--soft);
}
table {
  table-layout: fixed;
}
th,
td {
  padding: 1px 0;
  border: 0;
  text-align: center;
}
th.focused {
  font-weight: 700;
  color: var(--active-ink);
}
.safe {
  border-radius: 50%;
  box-shadow: inset 0 0 0 1.5px var(--accent);
}
.dead {
  opacity: 0.5;
}
@container (min-width: 760px) {
  .board-panel {
    grid-template-columns: 1.1fr 1.2fr 1fr;
  }
}
</style>
