<script lang="ts">
import { onMount, untrack } from 'svelte';
import { formatInteger } from '#core/format.ts';
import { replayEarlyInput } from '#player/early-input.ts';
import Scrubber from '#player/frame/Scrubber.svelte';
import { Player } from '#player/player.svelte.ts';
import StageFrame from '#player/StageFrame.svelte';
import {
  type Attempt,
  createLosingAttempt,
  createRefusedAttempt,
  type LossSearchResult,
} from './attempt.ts';
import HomeGameStage from './HomeGameStage.svelte';

/** The game on the home page: it opens where a write is saved, and plays until it is lost. */
const loss: LossSearchResult = $props();

const ruleOffScenario = untrack(() => createLosingAttempt(loss));
const player = new Player({ scenario: ruleOffScenario, frame: 'saved' });
let root: HTMLElement;
let hasStarted = $state(false);
const playing = $derived(player.mode === 'playing');
/** Whether the last caption's reading time is over, so that the verdict is shown. */
let showsVerdict = $state(false);
const phase = $derived.by(() => {
  if (!hasStarted) return 'quiet';
  if (!showsVerdict) return 'game';
  return player.scenario === ruleOffScenario ? 'lost' : 'safe';
});
const BUTTON_LABELS = {
  quiet: 'Lose the data',
  game: 'Step',
  lost: 'Put the rule back',
  safe: 'Start again',
} as const;

const [headline, text] = $derived.by(() => {
  if (phase === 'lost') {
    return [
      `Lost in ${player.last} moves`,
      ', and no game is shorter. One rule of Paxos was off: a leader has to pass on the newest write it hears of.',
    ];
  }
  if (phase === 'safe') {
    const positions = formatInteger(loss.stateCount);
    return [
      'b is still there.',
      ` With the rule on, nobody can lose it: the engine has looked at all ${positions} positions.`,
    ];
  }
  return ['', player.caption];
});

/** Display time of a caption during playback. */
const readingSeconds = $derived(0.4 + 0.135 * player.caption.split(' ').length);
$effect(() => {
  // The player’s own pace is 1.25 frames a second.
  if (playing) player.send({ type: 'SPEED', speed: 0.8 / readingSeconds });
});
$effect(() => {
  showsVerdict = false;
  if (player.index < player.last) return;
  const timer = setTimeout(() => (showsVerdict = true), readingSeconds * 1000);
  return () => clearTimeout(timer);
});

/** Time until which presses are ignored, so that a double press does not hit a new button. */
let ignorePressesUntil = 0;
$effect(() => {
  ignorePressesUntil = performance.now() + (phase === 'quiet' ? 0 : 400);
});
function onMainButton() {
  if (performance.now() < ignorePressesUntil) return;
  if (phase === 'lost') play(createRefusedAttempt(loss), 'asked');
  else if (phase !== 'game') play(ruleOffScenario, 'saved');
  else if (player.index < player.last) player.send({ type: 'STEP' });
  else showsVerdict = true;
}

function play(scenario: Attempt, from: string) {
  player.open({ scenario, frame: from });
  // The scrubber has a mark for each move, and none for frame 0.
  player.clipTo('1', null);
  hasStarted = true;
  player.send({ type: 'STEP' });
  player.send({ type: 'PLAY' });
}

onMount(() => {
  const pause = () => player.mode === 'playing' && player.send({ type: 'PAUSE' });
  const onHide = () => document.hidden && pause();
  const observer = new IntersectionObserver(([entry]) => !entry?.isIntersecting && pause());
  observer.observe(root);
  document.addEventListener('visibilitychange', onHide);
  replayEarlyInput(root);
  return () => {
    observer.disconnect();
    document.removeEventListener('visibilitychange', onHide);
    player.destroy();
  };
});
</script>

<section
  class="toy"
  aria-label="A game to lose"
  data-phase={phase}
  data-frame={player.index}
  bind:this={root}
>
  <div class="caption">
    <div class="words" aria-live="polite">
      {#key text}
        <p data-shared-id="words">
          <strong>{headline}</strong>{#each text.split(/\b([gb])\b/) as part, i (i)}{#if i % 2}<b>
                {part}
              </b>{:else}{part}{/if}{/each}
        </p>
      {/key}
    </div>
    <div class="presses">
      <button
        type="button"
        class="button main"
        class:danger={phase === 'quiet'}
        onclick={onMainButton}
      >
        {BUTTON_LABELS[phase]}
      </button>
      {#if phase === 'safe'}
        <a class="button" href="/start/">Start here</a>
      {:else if hasStarted}
        <button
          type="button"
          class="button"
          disabled={player.index === player.first}
          onclick={() => player.send({ type: 'BACK' })}
        >
          Back
        </button>
      {/if}
    </div>
  </div>
  <StageFrame
    stage={HomeGameStage}
    frame={player.frame}
    frames={player.frames}
    scenario={player.scenario}
    speed={player.mode === 'scrubbing' ? 0 : 1}
  />
  <div class="moves">
    {#if hasStarted}
      <span>move</span>
      <div class="pegs"><Scrubber {player} /></div>
      <span>{player.index} of {player.last}</span>
    {/if}
  </div>
</section>

<style>
.toy {
  display: grid;
  grid-template: 1fr auto / minmax(330px, 1fr) minmax(0, 612px);
  column-gap: 34px;
}
.toy :global(.stage) {
  grid-area: 1 / 2;
  padding: 0;
}
.caption {
  grid-area: 1 / 1;
  align-self: center;
  max-width: 350px;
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
  margin-top: -14px;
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
    max-width: none;
    padding-bottom: 18px;
  }
  .words {
    --lines: 2lh;
    min-height: var(--lines);
    font-size: 20px;
  }
  /* The scrubber is still hidden, so the text may use its space. */
  [data-phase='quiet'] .words {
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
