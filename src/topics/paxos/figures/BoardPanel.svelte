<script lang="ts">
import Value from '../../../drawing/Value.svelte';
import type { StageController } from '../../../player/stage.ts';
import { membersNames, valueName } from '../engine/game/names.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { membersOf } from '../engine/spec/board.ts';
import type { AnswerView } from './answer-view.ts';
import type { BoardView, ChipView, GameFrame } from './board-view.ts';
import { colourOf } from './colours.ts';
import { heardSentence, waitingOf } from './waiting-view.ts';

/** What may be done next or why not, the messages on their way, and what can still win. */
interface Props {
  answer: AnswerView;
  view: BoardView;
  /** All frames of the branch: the panel keeps the height that the fullest needs. */
  run: readonly GameFrame[];
  state: GameState;
  play: StageController | undefined;
  /** Makes a move against the rule that forbids it. */
  onbreak: (move: GameAction) => void;
}
const { answer, view, run, state, play, onbreak }: Props = $props();

/** The button goes with the refusal; the keys of the figure are what comes next. */
function breakRule({ currentTarget }: Event, move: GameAction) {
  (currentTarget as Element).closest<HTMLElement>('.figure')?.focus({ preventScroll: true });
  onbreak(move);
}

const onTheirWay = (of: GameState) =>
  view.rows.flatMap(({ member, name }) =>
    waitingOf(of, member).messages.map((message) => ({ name, ...message })),
  );
const messages = $derived(onTheirWay(state));
const late = $derived(
  view.rows.reduce((sum, { member }) => sum + waitingOf(state, member).late, 0),
);
/** A line holds two messages. */
const lines = $derived(Math.ceil(Math.max(1, ...run.map((f) => onTheirWay(f.state).length)) / 2));

function says(ballot: number, { value, state: standing, safe, quorum }: ChipView): string {
  const who = membersNames(membersOf(quorum));
  const can = {
    dead: 'can no longer win',
    open: `can still win, by ${who}`,
    live: `can still win, by ${who}`,
    locked: `has won, by ${who}`,
  }[standing];
  return `${valueName(value)} ${can} in ballot ${ballot}${safe ? ', and is safe there' : ''}`;
}
const look = { dead: 'trail', open: 'open', live: 'held', locked: 'held' } as const;
</script>

<div class="board-panel">
  <section class="answer" class:refused={answer.kind === 'refused'}>
    <div class="head">
      <h3>{answer.title}</h3>
      {#if play && answer.anyway}
        {@const move = answer.anyway}
        <button type="button" data-name="anyway" class="anyway" onclick={(event) => breakRule(event, move)}>Do it anyway</button>
      {/if}
    </div>
    {#if answer.rule}<p><strong>The rule:</strong> {answer.rule}</p>{/if}
    {#if answer.kind === 'refused'}
      <ol>{#each answer.reasons as { text } (text)}<li>{text}</li>{/each}</ol>
    {:else}
      {#each answer.reasons as { text } (text)}<p>{text}</p>{/each}
    {/if}
    {#if play}
      <p class="choices">
        {#each answer.picks as { value, action, may, word } (value)}
          <button type="button" data-name="pick-{value}" class:may onclick={() => play.act(action)}>
            <svg width="26" height="28" viewBox="-13 -13 26 28" aria-hidden="true"><Value colour={colourOf(value)} size={20} state={may ? 'held' : 'open'} /></svg>
            {word}
          </button>
        {/each}
        {#if answer.move}
          {@const move = answer.move}
          <button type="button" data-name="hint" class="may" onclick={() => play.act(move)}>Make the move</button>
        {/if}
      </p>
    {/if}
  </section>
  <section style:min-height="{30 + lines * 46}px">
    <h3>On their way</h3>
    {#if messages.length === 0}<p>No message.</p>{/if}
    <ul>
      {#each messages as { thing, from, to, name, action, words, value, after } (thing)}
        <li data-shared-id={thing} data-from={from} data-to={to}>
          <button type="button" class="told" disabled={!play} onclick={() => play?.act(action)}>
            <b>{name}</b>
            <span>{words}</span>
            {#if value !== null}
              <svg width="20" height="22" viewBox="-10 -10 20 22" role="img" aria-label={valueName(value)}><Value colour={colourOf(value)} size={16} /></svg>
            {/if}
            <span>{after}</span>
            {#if play}<span class="visually-hidden">. Press to deliver it.</span>{/if}
          </button>
        </li>
      {/each}
    </ul>
    {#if late > 0}<p class="soft">{late} more will come too late.</p>{/if}
  </section>
  <section>
    <h3>What can still win</h3>
    <table>
      <thead><tr>{#each view.columns as { ballot } (ballot)}<th scope="col" class:focused={ballot === view.focus}>{ballot}</th>{/each}</tr></thead>
      <tbody>
        {#each { length: view.columns[0]?.chips.length ?? 0 }, value}
          <tr>
            {#each view.columns as { ballot, chips } (ballot)}
              {@const chip = chips[value]!}
              <td>
                <svg class:safe={chip.safe} class:dead={chip.state === 'dead'} width="26" height="26" viewBox="-13 -13 26 26" role="img" aria-label={says(ballot, chip)}>
                  <title>{says(ballot, chip)}</title>
                  <Value colour={colourOf(value)} size={16} state={look[chip.state]} />
                </svg>
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
    {#if view.listens && view.focus !== null}
      <p class="soft">{heardSentence(state, view.focus)}: {view.heardCount}.</p>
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
    cursor: default;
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
