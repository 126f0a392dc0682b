<script lang="ts">
import type { Snippet } from 'svelte';
import { focusResult } from '#player/game/focus-result.ts';
import { hold } from '#player/motion/hold.svelte.ts';
import { getStage } from '#player/stage-context.ts';
import { getRoundProgress, getValency, isLost } from '../../engine/run/adversary-game.ts';
import type { FlpFrame } from '../../engine/run/types.ts';
import type { AdversaryPlay } from './adversary-play.svelte.ts';

/** Goal or result, and progress of the adversary's game. */
interface Props {
  /** Frames up to the current one. */
  run: readonly FlpFrame[];
  outcome: AdversaryPlay['outcome'];
  /** Whether the reader plays, and does not watch a prepared run. */
  isPlayer: boolean;
  children?: Snippet | undefined;
}
const { isPlayer, children, ...game }: Props = $props();
const stage = getStage();
/** A reader who has only stepped through a preset has neither won nor lost. */
const hasPlayed = $derived(
  isPlayer && (stage.controller?.lastAction !== null || stage.controller.hasActed),
);
const getHeldGame = hold(() => ({ run: game.run, outcome: game.outcome }));
const { run, outcome } = $derived(getHeldGame());

type Sentences = readonly [heading: string, detail: string];

const findLastBivalent = (frames: Props['run']): number =>
  frames.findLastIndex(({ state }) => !isLost(state));
const goal: Sentences = $derived(
  isPlayer
    ? [
        'You are the network: stop the processes from deciding.',
        'Keep 0 and 1 possible until the configuration repeats.',
      ]
    : ['The adversary keeps the configuration bivalent.', 'Both 0 and 1 stay possible.'],
);
function describeGame({ run, outcome }: Pick<Props, 'run' | 'outcome'>): Sentences {
  if (outcome === 'playing') return goal;
  const subject = hasPlayed ? 'You' : 'The adversary';
  if (outcome === 'won')
    return [`${subject} won: the configuration repeats.`, 'No process will ever decide.'];
  const value = getValency(run[findLastBivalent(run) + 1]!.state) === 'one' ? 1 : 0;
  const hasDecision = run.at(-1)!.state.localStates.some(({ output }) => output !== null);
  return [
    `${subject} lost: the configuration is ${value}-valent.`,
    hasDecision
      ? `From then on, only ${value} could be decided.`
      : `No process has decided yet, but only ${value} is still possible.`,
  ];
}
const [heading, detail] = $derived(describeGame({ run, outcome }));
const id = $props.id();
/** The result takes the focus before the motion ends, so that it does not interrupt the caption. */
const isResult = $derived(game.outcome !== 'playing' && Boolean(stage.controller?.hasActed));
const result = $derived(isResult ? describeGame(game) : undefined);
const score = $derived.by(() => {
  if (outcome === 'won') return 'Fair rounds survived: ∞';
  const { round, delivered, total } = getRoundProgress(run[findLastBivalent(run)]!.state);
  return outcome === 'lost'
    ? `Lost in round ${round}`
    : `Round ${round}: ${delivered} of ${total} delivered`;
});
</script>

<div class="status {outcome}">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="goal"
    role="group"
    aria-label={result?.[0]}
    aria-describedby={result && id}
    tabindex={result ? -1 : undefined}
    {@attach isResult && focusResult}
  >
    <p data-name="goal"><b>{heading}</b> {detail}</p>
    {#if result}<span {id} hidden>{result[1]}</span>{/if}
    <!-- The goal is the longest text, and so keeps the height constant. -->
    <p class="spacer"><b>{goal[0]}</b> {goal[1]}</p>
  </div>
  <p class="score" data-name="score">{score}</p>
  {@render children?.()}
</div>

<style>
.status {
  display: flex;
  align-items: center;
  gap: 0 16px;
  min-height: 40px;
  margin-top: -4px;
}
p {
  margin: 0;
  line-height: 1.2;
}
.goal {
  display: grid;
  flex: 1;
  font-size: 14px;
  & > p {
    grid-area: 1 / 1;
  }
}
b {
  display: block;
}
.spacer {
  visibility: hidden;
}
.score {
  min-width: 13em;
  font: 700 16px / 1.3 var(--display);
  text-align: right;
  white-space: nowrap;
}
.won :is(b, .score) {
  color: var(--fresh-ink);
}
.lost :is(b, .score) {
  color: var(--danger-ink);
}
/* Beside the Algorithm, the goal needs the width. */
@container (660px <= width < 800px) {
  :global([data-viewing]) .score {
    width: 8em;
    min-width: 0;
    font-size: 14px;
    white-space: normal;
  }
}
@container (max-width: 659px) {
  .status {
    display: block;
    min-height: 0;
    margin: 0 0 2px;
  }
  .goal {
    font-size: 13px;
  }
  .score {
    font-size: 15px;
    text-align: left;
  }
  /* The article's text has the rules. */
  :global(.teaching) .goal {
    display: none;
  }
}
/* Nobody plays on a slide. */
:global([data-min-font]) .status {
  display: none;
}
</style>
