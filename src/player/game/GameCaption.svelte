<script lang="ts" module>
/** `shared`: a game from a link, before its replay. `lost`: a final answer was wrong. */
export type GameOutcome = 'shared' | 'won' | 'lost' | 'unwinnable' | 'playing';
</script>

<script lang="ts">
import type { Snippet } from 'svelte';
import { formatMoves } from '#core/challenge.ts';
import WaitLine from '../frame/WaitLine.svelte';
import FailureNote from './FailureNote.svelte';
import { focusResult } from './focus-result.ts';
import type { GamePlayer } from './game-player.svelte.ts';

/** Text below a game's board: a notice, the result, a hint or the caption, and any failure. */
interface Props {
  player: GamePlayer;
  outcome: GameOutcome;
  /** Time until the next automatic move; `null` on the player's turn. */
  waitMs: number | null;
  /** Number of moves in a game opened from a link; otherwise `null`. */
  sharedMoves: number | null;
  /** Formatted date of a daily game; otherwise empty. */
  date: string;
  /** The page's own text for a win. */
  winCaption: Snippet | undefined;
  /** Number of moves at the position to which a lost game can return; otherwise `undefined`. */
  returnMoves: number | undefined;
  onreturn: () => void;
}
const { player, outcome, waitMs, sharedMoves, date, winCaption, returnMoves, onreturn }: Props =
  $props();
const { challenge } = $derived(player);
const { par, goalPhrase } = $derived(challenge);
const { moves } = $derived(player.status);
const failure = $derived(player.hint ? null : player.failure);
const id = $props.id();
/** Whether the reader has just ended the game. The focus then speaks the text, in place of the live region. */
const isResult = $derived(
  (outcome === 'won' || outcome === 'lost') && player.hasActed && !player.notice,
);
const remark = $derived.by(() => {
  if (challenge.answersAreFinal) return player.caption;
  if (moves > par) return `The shortest solution has ${formatMoves(par)}.`;
  return player.isHelped || player.isReplay
    ? 'No solution is shorter.'
    : 'That is par: no solution is shorter.';
});
</script>

{#snippet text()}
  {#if player.notice}
    <p class="notice">{player.notice}</p>
  {:else if outcome === 'shared'}
    <p>
      <strong>{goalPhrase.past} in {formatMoves(sharedMoves!)}, par {par}.</strong> This is a shared solution.
      Watch it, or try the game yourself first.
    </p>
  {:else if outcome === 'won' && winCaption}
    <p>{@render winCaption()} <strong>{challenge.debrief.lesson}</strong></p>
  {:else if outcome === 'won'}
    <p class="result">{goalPhrase.past} in {formatMoves(moves)}</p>
    <p>
      {challenge.describeWin?.(player.frame.state)}
      {remark} <strong>{challenge.debrief.lesson}</strong>
    </p>
  {:else if outcome === 'lost'}
    <p><strong>You have lost.</strong> {player.caption}</p>
  {:else if player.hint}
    <p><strong>Hint:</strong> {player.hint}</p>
  {:else if player.index <= player.startIndex}
    <p>
      {#if date}<strong>{date}.</strong>{/if}
      {challenge.initialCaption ??
        'Make any move to begin, or press “Show me” to watch a solution.'}
    </p>
  {:else}
    <p>{player.caption}</p>
  {/if}
{/snippet}

<div class="room">
  <div class="game-caption control-band" aria-live={isResult ? 'off' : 'polite'}>
    {#if isResult}
      <div
        role="group"
        tabindex="-1"
        aria-label="Result"
        aria-describedby={id}
        {@attach focusResult}
      >
        <div {id}>{@render text()}</div>
      </div>
    {:else}
      {@render text()}
    {/if}
    {#if outcome === 'unwinnable' || failure || returnMoves !== undefined}
      <FailureNote isLost={outcome === 'unwinnable'} reason={failure} {returnMoves} {onreturn} />
    {/if}
    <WaitLine {waitMs} index={player.index} />
  </div>
</div>

<style>
/* Room for a result, so that nothing below it moves. */
.room {
  display: grid;
  align-items: end;
  min-height: 84px;
}
.game-caption {
  position: relative;
  padding: 12px 30px 2px;
  pointer-events: auto;
  font-size: 19px;
  line-height: 1.45;
}
.game-caption p {
  margin: 0;
}
.game-caption .result {
  margin-bottom: 4px;
  font: 800 32px / 1.1 var(--display);
  letter-spacing: -0.03em;
}
.game-caption > :global(.failure-note) {
  --note-size: 17px;
  margin-top: 6px;
}
.notice {
  color: var(--danger-ink);
}
@media (max-width: 600px) {
  .room {
    min-height: 88px;
  }
  .game-caption {
    padding: 8px 18px 2px;
    font-size: 16px;
    line-height: 1.4;
  }
  .game-caption .result {
    font-size: 26px;
  }
}
</style>
