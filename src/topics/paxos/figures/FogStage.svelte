<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { getRecipient } from '../engine/game/messages.ts';
import { memberName } from '../engine/game/names.ts';
import BoardLegend from './BoardLegend.svelte';
import { countColumns } from './board/board-view.ts';
import CellButtons from './board/CellButtons.svelte';
import { listCitedCells } from './board/cell-actions.ts';
import ProposerPanel from './board/ProposerPanel.svelte';
import { describeKnowledge, toLocalView } from './fog/local-view.ts';
import BallotGrid from './grid/BallotGrid.svelte';
import { createGridLayout } from './grid/grid-layout.ts';
import CellMessages from './messages/CellMessages.svelte';
import MessageList from './messages/MessageList.svelte';
import { listMessages } from './messages/message-view.ts';
import { createMessageBoardView, getCurrentBallot } from './simulator/simulator-view.ts';

/** The board with its messages, whole or as far as one node knows it. */
const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);

const gameState = $derived(frame.state);
const rows = $derived(gameState.config.board.acceptors);
const columns = $derived(countColumns(gameState, frames.at(-1)!.state, 0));
const layout = $derived(createGridLayout({ rows, columns, rowHeight: 38 }));
const ballot = $derived(
  Math.min(columns - 1, controller?.selection.ballot ?? getCurrentBallot(frame)),
);

/** Node whose view is shown; ignored if the model has no such node. */
let selectedMember = $state<number | null>(null);
const observer = $derived(selectedMember !== null && selectedMember < rows ? selectedMember : null);
const messages = $derived(listMessages(gameState, frames[frame.index - 1]?.state));
const board = $derived(createMessageBoardView(frame, messages, columns, ballot));
const view = $derived(observer === null ? board : toLocalView(board, gameState, observer));
</script>

<BallotGrid
  {view}
  {layout}
  getValuePlace={() => 'left'}
  citedCells={listCitedCells(gameState, controller?.refusedAction?.action)}
  panelWidth={284}
>
  {#snippet overlay()}
    {#if observer === null}<CellMessages {messages} {view} {layout} />{/if}
    {#if controller}<CellButtons state={gameState} {view} {layout} {controller} />{/if}
  {/snippet}
  {#snippet panel()}
    <div class="parts">
      <ProposerPanel state={gameState} {ballot} {controller} />
      <div class="knowledge" data-current>
        {#if controller}
          <label>
            Show what is known to
            <select bind:value={selectedMember}>
              <option value={null}>you</option>
              {#each { length: rows }, member}<option value={member}>
                  {memberName(member)}
                </option>{/each}
            </select>
          </label>
        {/if}
        <p data-name="knowledge">{describeKnowledge(gameState, observer)}</p>
      </div>
    </div>
  {/snippet}
  {#snippet legend()}
    <BoardLegend
      marks={['vote', 'chosen', 'promise', 'closed', 'request', 'reply', 'changed', 'unknown']}
    />
  {/snippet}
</BallotGrid>
<MessageList
  state={gameState}
  messages={messages.filter(
    (each) => observer === null || getRecipient(gameState, each) === observer,
  )}
  nextAction={frames[frame.index + 1]?.action}
  {controller}
  emptyText={observer === null
    ? 'Every message has been delivered or dropped.'
    : `No message is in flight to ${memberName(observer)}.`}
/>

<style>
.knowledge {
  margin-top: 4px;
  padding-top: 8px;
  border-top: 1px solid var(--rule);
}
label {
  display: flex;
  align-items: center;
  justify-content: space-between;
  font-weight: 700;
}
p {
  min-height: 3lh;
  margin-bottom: 0;
}
/* The text names the menu, so it comes first in a state that scrolls. */
:global(.teaching) {
  .parts {
    display: grid;
    gap: 6px;
  }
  .knowledge {
    order: -1;
    margin: 0;
    padding: 0;
    border: 0;
  }
  p {
    min-height: 0;
    margin: 0;
  }
  @container (width >= 600px) {
    .knowledge {
      display: grid;
      grid-template-columns: repeat(2, minmax(0, 1fr));
      align-items: center;
      gap: 28px;
    }
  }
}
</style>
