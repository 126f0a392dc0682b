<script lang="ts">
import { onMount, untrack } from 'svelte';
import { formatInteger } from '../lab/format.ts';
import { repeatEarly } from '../player/early.ts';
import { Player } from '../player/player.svelte.ts';
import Scrubber from '../player/Scrubber.svelte';
import StageFrame from '../player/StageFrame.svelte';
import { type Attempt, type Loss, losing, refused } from './attempt.ts';
import ToyStage from './ToyStage.svelte';

/** The game on the home page: it opens where a write is saved, and plays until it is lost. */
const loss: Loss = $props();

const off = untrack(() => losing(loss));
const player = new Player({ scenario: off, frame: 'saved' });
let root: HTMLElement;
let touched = $state(false);
const playing = $derived(player.mode === 'playing');
/** Whether the last move has been read, and what it comes to is said. */
let judged = $state(false);
const phase = $derived.by(() => {
  if (!touched) return 'quiet';
  if (!judged) return 'game';
  return player.scenario === off ? 'lost' : 'safe';
});
const MAIN = {
  quiet: 'Lose the data',
  game: 'Step',
  lost: 'Put the rule back',
  safe: 'Start again',
} as const;

const [headline, words] = $derived.by(() => {
  if (phase === 'lost') {
    return [
      `Lost in ${player.last} moves`,
      ', and no game is shorter. One rule of Paxos was off: a leader has to pass on the newest write it hears of.',
    ];
  }
  if (phase === 'safe') {
    const positions = formatInteger(loss.positions);
    return [
      'b is still there.',
      ` With the rule on, nobody can lose it: the engine has looked at all ${positions} positions.`,
    ];
  }
  return ['', player.caption];
});

/** How long a caption stands while the game plays by itself, in seconds. */
const reading = $derived(0.4 + 0.135 * player.caption.split(' ').length);
$effect(() => {
  // The player’s own pace is 1.25 frames a second.
  if (playing) player.send({ type: 'SPEED', speed: 0.8 / reading });
});
$effect(() => {
  judged = false;
  if (player.index < player.last) return;
  const timer = setTimeout(() => (judged = true), reading * 1000);
  return () => clearTimeout(timer);
});

/** Who presses in a row means the button that was there, so a new one is deaf for a moment. */
let deafUntil = 0;
$effect(() => {
  deafUntil = performance.now() + (phase === 'quiet' ? 0 : 400);
});
function press() {
  if (performance.now() < deafUntil) return;
  if (phase === 'lost') play(refused(loss), 'asked');
  else if (phase !== 'game') play(off, 'saved');
  else if (player.index < player.last) player.send({ type: 'STEP' });
  else judged = true;
}

function play(scenario: Attempt, from: string) {
  player.open({ scenario, frame: from });
  // A hole for each move, and none for the time before the first.
  player.clipTo('1', null);
  touched = true;
  player.send({ type: 'STEP' });
  player.send({ type: 'PLAY' });
}

onMount(() => {
  const rest = () => player.mode === 'playing' && player.send({ type: 'PAUSE' });
  const onHide = () => document.hidden && rest();
  const observer = new IntersectionObserver(([entry]) => !entry?.isIntersecting && rest());
  observer.observe(root);
  document.addEventListener('visibilitychange', onHide);
  repeatEarly(root);
  return () => {
    observer.disconnect();
    document.removeEventListener('visibilitychange', onHide);
    player.destroy();
  };
});
</script>

<section class="toy" aria-label="A game to lose" data-phase={phase} data-frame={player.index} bind:this={root}>
  <div class="caption">
    <div class="words" aria-live="polite">
      {#key words}
        <p data-shared-id="words"><strong>{headline}</strong>{#each words.split(/\b([gb])\b/) as part, i (i)}{#if i % 2}<b>{part}</b>{:else}{part}{/if}{/each}</p>
      {/key}
    </div>
    <div class="presses">
      <button type="button" class="button main" class:danger={phase === 'quiet'} onclick={press}>{MAIN[phase]}</button>
      {#if phase === 'safe'}
        <a class="button" href="/play/">Play it yourself</a>
      {:else if touched}
        <button type="button" class="button" disabled={player.index === player.first} onclick={() => player.send({ type: 'BACK' })}>Back</button>
      {/if}
    </div>
  </div>
  <StageFrame
    stage={ToyStage}
    frame={player.frame}
    frames={player.frames}
    scenario={player.scenario}
    speed={player.mode === 'scrubbing' ? 0 : 1}
  />
  <div class="moves">
    {#if touched}
      <span>move</span>
      <div class="pegs"><Scrubber {player} hydrated /></div>
      <span>{player.index} of {player.last}</span>
    {/if}
  </div>
</section>

<style>
  .toy {
    display: grid;
    grid-template: 1fr auto / 330px minmax(0, 1fr);
    column-gap: 34px;
  }
  .toy :global(.stage) {
    grid-area: 1 / 2;
    padding: 0;
  }
  .caption {
    grid-area: 1 / 1;
    align-self: center;
  }
  /* Words grow upwards, so that the buttons stay where they are. */
  .words {
    display: flex;
    flex-direction: column;
    justify-content: end;
    min-height: 4lh;
    font-size: 22px;
    line-height: 1.4;
    text-wrap: pretty;
  }
  p {
    margin: 0;
  }
  .presses {
    display: flex;
    gap: 12px;
    margin-top: 24px;
  }
  .button {
    padding: 13px 20px 14px;
    font-size: 19px;
    line-height: 1.2;
    text-decoration: none;
  }
  .danger {
    --face: var(--danger);
    --side: color-mix(in oklab, var(--danger), black 46%);
    --on-face: var(--on-danger);
  }
  .moves {
    grid-area: 2 / 2;
    display: flex;
    align-items: center;
    justify-content: center;
    gap: 8px;
    height: 44px;
    font: 650 16px var(--mono);
  }
  .pegs {
    flex: 0 1 440px;
    min-width: 0;
  }
  .moves span:last-child {
    min-width: 8ch;
  }
  :global(html:not([data-js])) .presses {
    display: none;
  }
  @media (max-width: 860px) {
    .toy {
      grid-template: auto auto auto / minmax(0, 1fr);
    }
    .toy :global(.stage),
    .moves,
    .caption {
      grid-column: 1;
    }
    .moves {
      grid-row: 2;
    }
    .caption {
      grid-row: 3;
      align-self: auto;
      padding-bottom: 22px;
    }
    .words {
      --lines: 2lh;
      min-height: var(--lines);
      font-size: 20px;
    }
    /* There are no pegs yet, so the words have their room as well. */
    [data-phase="quiet"] .words {
      justify-content: center;
      min-height: calc(var(--lines) + 44px);
      margin-top: -44px;
    }
    .presses {
      margin-top: 14px;
    }
    .moves span {
      display: none;
    }
  }
  @media (max-width: 600px) {
    .words {
      --lines: 3lh;
      font-size: 18px;
    }
    .main {
      flex: 1;
    }
  }
</style>
