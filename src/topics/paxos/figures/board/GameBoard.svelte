<script lang="ts">
import type { Snippet } from 'svelte';
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import { shareUnchanged } from '#drawing/share-unchanged.ts';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { isRuleOff } from '../../engine/spec/broken-rules.ts';
import { isSound } from '../../engine/spec/invariants.ts';
import { OWN_VALUES } from '../../scenarios/scripts.ts';
import Board from './Board.svelte';
import BoardLegend, { type BoardMark } from './BoardLegend.svelte';
import type { BoardView, Card } from './board-view.ts';
import type { Tool } from './CardTools.svelte';
import { createGameControls } from './game-controls.ts';
import { createGameView } from './game-view.ts';

/** The board of `gameEngine`, with its buttons and its legend. */
interface Props extends StageParts {
  /** What the next press does. With it, the acceptors can always be crashed. */
  tool?: Tool;
  /** Changes what is drawn of the run. */
  restrict?: ((view: BoardView) => BoardView) | undefined;
  cover?: Snippet | undefined;
  isCovered?: boolean;
  /** Whether the acceptors can be crashed, although they keep their state. */
  hasCrashes?: boolean;
  /** Whether the reader is only watching. The board then offers no new ballot. */
  isQuiet?: boolean;
}
let {
  tool = $bindable(),
  restrict,
  cover,
  hasCrashes = false,
  isQuiet = false,
  ...parts
}: Props = $props();
const stage = getStage<typeof gameEngine>();
const { frame, frames, scenario, controller } = $derived(stage);
const { board } = $derived(frame.state.config);

/** An audience cannot press cards, so those without an effect would only distract it. */
let isSlide = $state(false);
$effect(() => {
  isSlide = document.documentElement.dataset.view === 'slide';
});

// A step changes few squares and cards, and only those are rendered again.
let drawn: BoardView | undefined;
const view = $derived.by(() => {
  const whole = createGameView(frames, frame.index, {
    omitsIdleCards: isSlide || Boolean(stage.isSlideStill),
    selected: controller?.selection.ballot,
    hinted: controller?.hintedAction,
    refused: controller?.refusedAction?.action,
    isOwnRun: Boolean(controller?.lastAction),
    ownValues: OWN_VALUES[scenario.id],
    stacksIdleCards: tool !== undefined,
    hidesAnswer: scenario.questions !== undefined,
  });
  drawn = shareUnchanged(whole, drawn);
  return drawn;
});

let previewed = $state<string | null>(null);
const canCrash = $derived(hasCrashes || tool !== undefined || isRuleOff(board, 'amnesia'));
const controls = $derived.by(() => {
  if (!controller) return undefined;
  const { select, hintedAction = null } = controller;
  const act: typeof controller.act = (action) => {
    previewed = null;
    // A tool stays selected for further cards, until the reader does something else.
    if (tool && action.type !== tool) tool = 'deliver';
    controller.act(action);
  };
  const all = createGameControls(
    frame.state,
    view.mats[0]!,
    { act, select, hintedAction },
    {
      onCard: tool === 'drop' || tool === 'duplicate' ? tool : 'deliver',
      onNode: tool === 'erase' ? 'erase' : canCrash ? 'crash' : null,
    },
  );
  if (isQuiet) return { ...all, isQuiet, start: undefined, startNote: undefined };
  if (tool !== 'preview') return all;
  const run = (card: Card) => {
    previewed = card.id;
  };
  return { ...all, card: { verb: 'Preview', isHarmful: false, run } };
});

const marks = $derived.by(() => {
  const hasPhase1 = !isRuleOff(board, 'skip-phase-1');
  const isDrawn: Record<BoardMark, boolean> = {
    piece: true,
    wall: hasPhase1,
    closed: hasPhase1,
    chosen: true,
    promised: hasPhase1,
    conflict: !isSound(board),
    broken: isRuleOff(board, 'break-promise'),
    forgotten: isRuleOff(board, 'amnesia') || isRuleOff(board, 'prune'),
  };
  return (Object.keys(isDrawn) as BoardMark[]).filter((mark) => isDrawn[mark]);
});
</script>

<Board view={restrict?.(view) ?? view} {controls} {cover} bind:previewed {...parts}>
  {#snippet legend()}<BoardLegend
      {marks}
      values={view.names?.values.slice(0, board.values)}
    />{/snippet}
</Board>
