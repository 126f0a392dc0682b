<script lang="ts">
import { type Component, type Snippet, untrack } from 'svelte';
import Button from '#drawing/controls/Button.svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import { loadBestResults } from '#player/game/best.ts';
import { retryLoad } from '#player/retry-load.ts';
import type { AnyStageController } from '#player/stage.ts';
import { getStage, provideStage } from '#player/stage-context.ts';
import { STEP_MS } from '#player/story.ts';
import { getLevelNumber, isWinnable, LEVELS, type Level } from '../../games/levels.ts';
import GoalBar from './GoalBar.svelte';
import LevelBar from './LevelBar.svelte';
import LevelPath from './LevelPath.svelte';
import { LevelGame } from './level-game.svelte.ts';
import RuleHand from './RuleHand.svelte';
import WinCard from './WinCard.svelte';

/** A board as a level of the article. The figure's first scenario says which level it is. */
const { board: Board }: { board: Component<StageParts & { cover?: Snippet | undefined }> } =
  $props();
const stage = getStage();
/** Absent if the stage is made for another scenario, as for a still of an example. */
const game = untrack(() => {
  const level = LEVELS.find(({ scenario }) => scenario === stage.scenario.id);
  return level && stage.controller && new LevelGame(level, stage);
});

/** The board's presses go through the game. */
const controller = $derived<AnyStageController | undefined>(
  game &&
    Object.create(stage.controller ?? null, {
      act: { value: game.act },
      hintedAction: { get: () => game.hintedAction },
    }),
);
provideStage(Object.create(stage, { controller: { get: () => stage.controller && controller } }));

/** Frame at which the reader has given up. */
let givenUpAt = $state.raw<typeof stage.frame>();
let won = $state.raw<readonly Level[]>([]);
/** Whether a win has been shown, by the reader or by the text, which deals the level's rule. */
let hasSeenWin = $state(false);

$effect(() => {
  if (game?.isWon) hasSeenWin = true;
  const results = loadBestResults();
  won = LEVELS.filter((level) => `paxos/${level.game.id}` in results);
});

// Once a move has been shown, a search finds out whether the level can still be won.
$effect(() => {
  void stage.frame;
  if (!game?.isPlaying || game.isWon || !isWinnable(game.level)) return;
  const timer = setTimeout(() => stage.controller?.isPlaying || game.solve(), 2 * STEP_MS);
  return () => clearTimeout(timer);
});
</script>

{#if game}
  {@const { level } = game}
  {@const isAtStart = game.isInGame && stage.frame.index === level.start}

  {#snippet bar()}<LevelBar {game} ongiveup={() => (givenUpAt = stage.frame)} />{/snippet}
  {#snippet action()}
    <Button onclick={game.restart}>Play this level</Button>
  {/snippet}
  {#snippet cover()}
    {#if givenUpAt === stage.frame}
      {#await retryLoad(() => import('./GiveUp.svelte')) then { default: GiveUp }}
        <GiveUp {level} onclose={() => (givenUpAt = undefined)} />
      {/await}
    {:else if game.isPlaying && game.isWon}
      <WinCard {game} />
    {/if}
  {/snippet}

  <div data-level={getLevelNumber(level)}>
    <div class="path by-hand"><LevelPath current={level} {won} /></div>
    <GoalBar {game} />
  </div>
  <Board
    {cover}
    bar={game.isPlaying || game.isReplay ? bar : undefined}
    action={isAtStart ? undefined : action}
    remark={game.remark}
  />
  <RuleHand current={level} isWon={hasSeenWin || game.isExample || won.includes(level)} />
{:else}
  <Board />
{/if}

<style>
.path {
  margin-bottom: 6px;
}
/* A phone needs the room for the text, whose headings number the levels. */
@container (width < 560px) {
  .path {
    display: none;
  }
}
@media screen {
  :global(.figure:has(> .stage > [data-level])) {
    /* The path numbers a level, and an example has a title of its own. */
    :global(> header :is(.number, strong:has(+ .preset))) {
      display: none;
    }
    :global(> header .preset) {
      margin: 0;
      color: inherit;
      font-size: inherit;
      font-weight: 700;
    }
  }
  /* The examples of a level may have other marks than the level. */
  :global(.figure:has(> .stage > [data-level]:not([data-level='1'])) .board-legend) {
    min-height: 37px;
  }
}
/* A level's captions state a violation themselves, and its hints need a fixed room. */
:global(.figure:has(> .stage > [data-level]) > .caption) {
  grid-template-rows: minmax(2lh, auto);

  :global(
    :is(.spacer, .notice:not([role='alert']), div:has([role='alert'], .setting-note) > .words)
  ) {
    display: none;
  }
  @container (width < 700px) {
    grid-template-rows: minmax(3lh, auto);
  }
}
</style>
