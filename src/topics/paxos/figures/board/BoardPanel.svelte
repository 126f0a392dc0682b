<script lang="ts">
import type { StageController } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import type { BoardView, GameFrame } from './board-view.ts';
import type { FeedbackView } from './feedback-view.ts';
import MessagesInFlight from './MessagesInFlight.svelte';
import MoveFeedback from './MoveFeedback.svelte';
import OutlookTable from './OutlookTable.svelte';
import PromiseReplies from './PromiseReplies.svelte';

/** Panel of the board: a ballot's replies, what can still be chosen, messages, and feedback. */
interface Props {
  /** `null` omits the feedback. */
  feedback: FeedbackView | null;
  view: BoardView;
  frames: readonly GameFrame[];
  state: GameState;
  controller: StageController<typeof gameEngine> | undefined;
  /** Whether messages and safe values are omitted. */
  isPlain: boolean;
  /** Called with the `anyway` action that forces a refused move. */
  onbreak: (move: GameAction) => void;
}
const { feedback, view, frames, state, controller, isPlain, onbreak }: Props = $props();
</script>

<div class="board-panel">
  <div class="ballots">
    {#if view.hasPhase1}<PromiseReplies {view} />{/if}
    {#if !(isPlain && view.hasPhase1 && feedback)}
      <OutlookTable {view} marksSafeValues={!isPlain} />
    {/if}
  </div>
  {#if !isPlain}<MessagesInFlight {state} {frames} {controller} />{/if}
  {#if feedback}<MoveFeedback {feedback} {controller} {onbreak} />{/if}
</div>

<style>
.board-panel,
.ballots {
  display: grid;
  grid-template-columns: minmax(0, 1fr);
  gap: 6px 12px;
}
@container (min-width: 320px) {
  .ballots:has(> :global(:nth-child(2))) {
    grid-template-columns: 180px minmax(0, 1fr);
  }
}
@media (pointer: fine) {
  .board-panel {
    --control-height: 26px;
  }
}
</style>
