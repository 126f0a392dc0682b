<script lang="ts">
import { shareUnchanged } from '#drawing/share-unchanged.ts';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import BoardLegend from './BoardLegend.svelte';
import CellButtons from './board/CellButtons.svelte';
import { listCitedCells } from './board/cell-actions.ts';
import ProposerPanel from './board/ProposerPanel.svelte';
import BallotGrid from './grid/BallotGrid.svelte';
import { createGridLayout } from './grid/grid-layout.ts';
import type { GridView } from './grid/grid-view.ts';
import CellMessages from './messages/CellMessages.svelte';
import MessageList from './messages/MessageList.svelte';
import { listMessages, type MessageView } from './messages/message-view.ts';
import AcceptorMenu from './simulator/AcceptorMenu.svelte';
import BoardControls from './simulator/BoardControls.svelte';
import ProposeButtons from './simulator/ProposeButtons.svelte';
import Settings from './simulator/Settings.svelte';
import {
  countSimulatorColumns,
  createMessageBoardView,
  describeNextStep,
  getCurrentBallot,
  listAcceptorControls,
  listUnusedBallots,
} from './simulator/simulator-view.ts';

/** The board with every control: ballots, proposals, the network, crashes, quorums and rules. */
const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);

/** Height that the rows share, and width of an acceptor's button, in CSS pixels. */
const ROWS_HEIGHT = 185;
const BUTTON_PX = 68;

const gameState = $derived(frame.state);
const rows = $derived(gameState.config.board.acceptors);
const columns = $derived(countSimulatorColumns(gameState, frames.at(-1)!.state));
const buttonsWidth = $derived(BUTTON_PX * listAcceptorControls(gameState, 0).length);
const layout = $derived(
  createGridLayout({
    rows,
    columns,
    rowHeight: Math.max(26, Math.floor(ROWS_HEIGHT / rows)),
    headerHeight: 47,
    buttonsWidth,
  }),
);
const ballot = $derived(controller?.selection.ballot ?? getCurrentBallot(frame));

// A step changes one or two cells and messages, and only those are rendered again.
let previous: { view?: GridView; messages?: readonly MessageView[]; citedCells?: unknown } = {};
const drawn = $derived.by(() => {
  const messages = listMessages(gameState, frames[frame.index - 1]?.state).map((message) =>
    shareUnchanged(
      message,
      previous.messages?.find(({ id }) => id === message.id),
    ),
  );
  const view = shareUnchanged(
    createMessageBoardView(frame, messages, columns, ballot),
    previous.view,
  );
  const cited = listCitedCells(gameState, controller?.refusedAction?.action);
  const next = { messages, view, citedCells: shareUnchanged(cited, previous.citedCells) };
  previous = next;
  return next;
});
const { messages, view, citedCells } = $derived(drawn);
</script>

<BallotGrid {view} {layout} getValuePlace={() => 'left'} {citedCells} panelWidth={284} isPanelBrief>
  {#snippet overlay()}
    <CellMessages {messages} {view} {layout} />
    {#if controller}
      <CellButtons
        state={gameState}
        {view}
        {layout}
        {controller}
        coveredBallots={listUnusedBallots(gameState, columns)}
      />
      <BoardControls state={gameState} {layout} {controller} />
    {/if}
  {/snippet}
  {#snippet panel()}<ProposerPanel state={gameState} {ballot} {controller} isBrief />{/snippet}
  {#snippet settings()}<Settings config={gameState.config} {controller} />{/snippet}
</BallotGrid>
<div class="legend">
  <BoardLegend marks={['vote', 'chosen', 'promise', 'closed', 'request', 'reply']} />
</div>
<MessageList
  state={gameState}
  {messages}
  nextAction={frames[frame.index + 1]?.action}
  {controller}
  emptyText={describeNextStep(gameState, ballot)}
>
  {#snippet tools()}
    {#if controller}<AcceptorMenu state={gameState} {controller} />{/if}
  {/snippet}
</MessageList>
{#if controller}<ProposeButtons state={gameState} {ballot} {controller} />{/if}

<style>
.legend {
  margin-top: 3px;
}
.legend :global(ul) {
  gap: 0 13px;
  font-size: 13px;
}
.legend :global(ul > li) {
  gap: 4px;
}
@container (max-width: 699px) {
  .legend :global(ul) {
    gap: 0 7px;
    font-size: 12px;
  }
}
</style>
