<script lang="ts">
import { onMount, tick, untrack } from 'svelte';
import { assertWon, formatMoves, getGameStatus } from '../../lab/challenge.ts';
import { Cancelled } from '../../lab/slices.ts';
import { getBranch } from '../../lab/timeline.ts';
import { repeatEarly } from '../early.ts';
import StageFrame from '../StageFrame.svelte';
import type { FigureSpec, StageController } from '../stage.ts';
import { keepResult } from './best.ts';
import { dayInWords, ofDay } from './day.ts';
import type { GamePlayer } from './game-player.svelte.ts';
import Pegs from './Pegs.svelte';

interface Props {
  player: GamePlayer;
  spec: FigureSpec;
  topic: string;
  /** The slug of the topic's article. */
  article: string;
  /** Where to go after this game. */
  next: { readonly title: string; readonly path: string } | null;
  /** Where every day has a game of its own: what each begins with, in turn. */
  days?: readonly unknown[];
}
const props: Props = $props();
const { player, spec, topic } = untrack(() => ({ ...props }));
const { challenge } = player;
const { par, goalPhrase } = challenge;

/** How long a step is shown: a search would get into its way. */
const STEP_MS = 700;
/** How long words are left to be read: a while, and a while for each letter. */
const readingTime = (words: string) => 900 + 22 * words.length;
let root: HTMLElement;
let board = $state() as HTMLElement;
let running = $state(false);
/** The moves of the game that a link has brought. */
let sent = $state<number | null>(null);
/** The day whose game it is, in words; empty where games are for all days. */
let date = $state('');
/** Whether the engine plays on to the goal by itself. */
let showing = $state(false);
/** Whether it looks for a move that was asked for. */
let thinking = $state(false);

const moves = $derived(player.standing.moves);
const won = $derived(player.standing.outcome === 'won');
const over = $derived(won || player.lost);
const finished = $derived(won && !player.watching);
/** Whether the engine has won, and its last move says how. */
const ended = $derived(challenge.answersAreFinal && player.standing.outcome === 'lost');

const remark = $derived.by(() => {
  if (challenge.answersAreFinal) return player.caption;
  if (moves > par) return `It can be done in ${par}.`;
  return player.helped || player.watching
    ? `No game is shorter.`
    : 'That is par: no game is shorter.';
});

const play: StageController = {
  act: (action) => {
    showing = false;
    player.act(action);
  },
  refusedAction: null,
  open: async () => {},
  selection: {},
  select: () => {},
  playToEnd: () => {},
  goToFrame: () => {},
};

/**
 * After each move either the engine makes the next, or it looks whether there still is a way; to
 * somebody who answers a question that would tell whether the answer was right.
 */
$effect(() => {
  const { frame, watching, replying } = player;
  if (!running || watching || over) return;
  const wait = showing || replying ? readingTime(player.captionOf(frame)) : STEP_MS;
  const timer = setTimeout(() => {
    if (replying) player.reply();
    else if (showing) showMove();
    else if (!challenge.answersAreFinal) player.look().catch(() => {});
  }, wait);
  return () => clearTimeout(timer);
});
$effect(() => {
  if (!finished) return;
  showing = false;
  if (!challenge.findDailyPositions)
    keepResult(`${topic}/${challenge.id}`, { moves, helped: untrack(() => player.helped) });
});

/** Whoever moves while the engine still thinks has cancelled it. */
async function showMove() {
  thinking = true;
  await player.showMove().catch((error) => {
    if (!(error instanceof Cancelled)) player.notice = `The engine cannot look: ${error.message}`;
  });
  thinking = false;
}

function show() {
  showing = !showing;
  if (showing) showMove();
}
/** From its beginning, if it has been seen to its end. What is explained takes longer to read. */
function watch() {
  if (challenge.answersAreFinal) player.send({ type: 'SPEED', speed: 0.5 });
  if (won) player.send({ type: 'GOTO', frame: player.start });
  player.send({ type: 'TOGGLE' });
}
function undo() {
  showing = false;
  player.undo();
}
async function restart() {
  showing = false;
  sent = null;
  player.restart();
  await tick();
  board.focus();
}

/** The game that the address holds, if any. What is wrong with it is said, and nothing else happens. */
async function follow(address: URLSearchParams) {
  const { openLink } = await import('../../lab/link.ts');
  const opened = await openLink(challenge.scenario, address);
  try {
    if (opened.notice) throw new Error(opened.notice);
    const { frames } = getBranch(opened.timeline, opened.branch);
    assertWon(challenge, frames);
    player.watch(opened);
    date = '';
    sent = getGameStatus(challenge, frames).moves;
  } catch (error) {
    const reason = (error as Error).message;
    player.notice = opened.notice ?? `This link holds no game that can be replayed. ${reason}`;
  }
}

onMount(async () => {
  const address = new URLSearchParams(location.search);
  if (props.days) {
    const now = new Date();
    player.begin(ofDay(now, props.days));
    date = dayInWords(now);
  }
  if (address.has('a') || address.has('v')) await follow(address);
  running = true;
  await tick();
  repeatEarly(root);
});
</script>

<!-- Before a link is followed, a press would be undone by it. -->
<div class="game" class:of-the-day={challenge.findDailyPositions} data-running={running || undefined} bind:this={root} onclickcapture={(event) => !running && event.stopPropagation()}>
  <p class="rules"><strong>{challenge.goal}</strong> {challenge.rules}</p>

  <section class="board" tabindex="-1" aria-label="The board" bind:this={board}>
    <StageFrame stage={spec.stage} frame={player.frame} frames={player.frames} scenario={player.scenario} play={player.watching ? undefined : play} speed={running ? 1 : 0} />

    <div class="said" aria-live="polite">
      {#if player.notice}
        <p class="notice">{player.notice}</p>
      {:else if sent !== null && player.index === player.start}
        <p><strong>{goalPhrase.past} in {formatMoves(sent)}, par {par}.</strong> Somebody has sent you this game. Watch it, or try it yourself first.</p>
      {:else if won}
        <p class="result">{goalPhrase.past} in {formatMoves(moves)}</p>
        <p>{remark} <strong>{challenge.debrief.lesson}</strong></p>
      {:else if ended}
        <p><strong>You have lost.</strong> {player.caption}</p>
      {:else if player.lost}
        <p><strong>Nobody can do it from here.</strong> The engine has looked at every way on. {challenge.answersAreFinal ? 'Try again.' : 'Undo a move or two, or try again.'}</p>
      {:else if player.index <= player.start}
        <p>{#if date}<strong>{date}.</strong>{/if} {challenge.initialCaption ?? 'Begin anywhere, or let the engine show you a game.'}</p>
      {:else}
        <p>{player.caption}</p>
      {/if}
    </div>

    <div class="tray">
      <p class="count"><span>{formatMoves(moves)}, par {par}</span> <Pegs {par} {moves} /></p>
      <div class="buttons">
        {#if player.watching}
          <button type="button" class="button" onclick={restart}>Play it yourself</button>
          <button type="button" class="button main" onclick={watch}>
            {player.mode === 'playing' ? 'Pause' : won ? 'Watch it again' : 'Watch it'}
          </button>
        {:else if challenge.answersAreFinal && !over}
          <button type="button" class="button main" onclick={() => (player.replying ? player.reply() : showMove())}>{player.replying ? 'Go on' : 'Show me'}</button>
        {:else}
          {#if !challenge.answersAreFinal}<button type="button" class="button" disabled={player.index === 0} onclick={undo}>Undo</button>{/if}
          {#if !over}
            <button type="button" class="button" disabled={player.index === 0} onclick={restart}>Try again</button>
            <button type="button" class="button" disabled={showing || thinking} onclick={showMove}>Hint</button>
            <button type="button" class="button main" onclick={show}>{showing ? 'Pause' : 'Show me'}</button>
          {:else}
            <button type="button" class="button main" onclick={restart}>{won && player.helped ? 'Now you try' : 'Try again'}</button>
          {/if}
        {/if}
      </div>
    </div>
  </section>

  {#if finished}
    {#await import('./Result.svelte') then { default: Result }}
      <Result {player} {topic} {date} article={props.article} next={props.next} {board} />
    {/await}
  {/if}
</div>

<style>
  .rules {
    max-width: 76ch;
    margin: 0 0 14px;
    font-size: 18px;
    line-height: 1.5;
  }
  .board {
    overflow: clip;
    border-radius: 6px;
    background: var(--board);
    color: var(--ink);
    font-family: var(--sans);
  }
  /* What else can be looked at would push the buttons off the screen. */
  .board :global(.panel .aside) {
    display: none;
  }
  .board:focus {
    outline: none;
  }
  .said {
    /* Room for a result, so that nothing below it moves. */
    min-height: 84px;
    padding: 6px 30px 14px;
    font-size: 19px;
    line-height: 1.45;
  }
  .said p {
    max-width: 76ch;
    margin: 0;
  }
  .said .result {
    margin-bottom: 4px;
    font: 800 32px / 1.1 var(--display);
    letter-spacing: -0.03em;
  }
  .notice {
    color: var(--danger-ink);
  }
  .tray {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 8px 24px;
    padding: 10px 30px 14px;
    background: var(--well);
  }
  .count {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 16px;
    margin: 0;
    font-family: var(--mono);
    font-size: 17px;
    font-weight: 650;
  }
  .buttons {
    display: flex;
    gap: 10px;
    margin-left: auto;
  }
  .main {
    min-width: 130px;
    font-size: 18px;
  }
  :global(html:not([data-js])) .tray {
    display: none;
  }
  /* Which board it is, only the reader's day can tell. */
  :global(html[data-js]) .of-the-day:not([data-running]) .board > * {
    visibility: hidden;
  }
  @media (max-width: 600px) {
    .rules {
      margin-bottom: 8px;
      font-size: 16px;
      line-height: 1.4;
    }
    .board {
      margin-inline: calc(-1 * var(--gutter));
      border-radius: 0;
    }
    .said {
      min-height: 88px;
      padding: 2px 18px 8px;
      font-size: 16px;
      line-height: 1.4;
    }
    .said .result {
      font-size: 26px;
    }
    .tray {
      padding: 8px 18px 14px;
    }
    .count {
      gap: 4px 10px;
      font-size: 15px;
    }
    .buttons {
      width: 100%;
      gap: 6px;
    }
    button {
      flex: auto;
      padding: 0 8px;
      font-size: 15px;
    }
    .main {
      min-width: 96px;
      font-size: 16px;
    }
  }
</style>
