<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import { MESSAGE_NAMES } from '../engine/game/message-text.ts';
import BoardLegend from './BoardLegend.svelte';
import { countColumns } from './board/board-view.ts';
import CellButtons from './board/CellButtons.svelte';
import { listCitedCells } from './board/cell-actions.ts';
import ProposerPanel from './board/ProposerPanel.svelte';
import BallotGrid from './grid/BallotGrid.svelte';
import FittedText from './grid/FittedText.svelte';
import { createGridLayout } from './grid/grid-layout.ts';
import CellMessages from './messages/CellMessages.svelte';
import { getLaneCentre, listLaneNotes, toLaneView } from './messages/lanes.ts';
import { listMessages } from './messages/message-view.ts';
import { createMessageBoardView, getCurrentBallot } from './simulator/simulator-view.ts';

/** One ballot, with a lane for each of its four messages. A what-if with more ballots has no lanes. */
const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);

const LANE_ROOM = { parts: 4, reservedPx: 2 };
const gameState = $derived(frame.state);
const rows = $derived(gameState.config.board.acceptors);
const columns = $derived(countColumns(gameState, frames.at(-1)!.state, 0));
const hasLanes = $derived(columns === 1);
const layout = $derived(createGridLayout({ rows, columns, rowHeight: 44, headerHeight: 62 }));
const ballot = $derived(
  Math.min(columns - 1, controller?.selection.ballot ?? getCurrentBallot(frame)),
);
const messages = $derived(listMessages(gameState, frames[frame.index - 1]?.state));
const board = $derived(createMessageBoardView(frame, messages, columns, ballot));
const view = $derived(hasLanes ? toLaneView(board) : board);
</script>

{#snippet lanes()}
  {#each [1, 2] as phase (phase)}
    {@const start = (phase - 1) / 2}
    <text class="phase" x={layout.getX(0, start + 0.25)} y="35" text-anchor="middle">
      Phase {phase}
    </text>
    <line
      class="bracket"
      x1={layout.getX(0, start + 0.015)}
      x2={layout.getX(0, start + 0.485)}
      y1="40"
      y2="40"
    />
  {/each}
  {#each Object.entries(MESSAGE_NAMES) as [kind, name], lane (kind)}
    <text class="small" x={layout.getX(0, getLaneCentre(lane))} y="55" text-anchor="middle">
      <FittedText wordings={layout.fit([`${kind}: ${name}`, name, kind], LANE_ROOM)} />
    </text>
  {/each}
  <line
    class="rule"
    x1={layout.getX(0, 0.5)}
    x2={layout.getX(0, 0.5)}
    y1="44"
    y2={layout.bottom - 4}
  />
  {#each listLaneNotes(gameState) as { member, lane, wordings } (`${member} ${lane}`)}
    <text
      class="small"
      x={layout.getX(0, getLaneCentre(lane))}
      y={layout.getMiddle(member) + 5}
      text-anchor="middle"
    >
      <FittedText wordings={layout.fit(wordings, LANE_ROOM)} />
    </text>
  {/each}
{/snippet}

<BallotGrid
  {view}
  {layout}
  getValuePlace={() => (hasLanes ? getLaneCentre(2) : 'left')}
  citedCells={listCitedCells(gameState, controller?.refusedAction?.action)}
  extra={hasLanes ? lanes : undefined}
  panelWidth={284}
>
  {#snippet overlay()}
    <CellMessages {messages} {view} {layout} {hasLanes} />
    {#if controller}<CellButtons state={gameState} {view} {layout} {controller} />{/if}
  {/snippet}
  {#snippet panel()}<ProposerPanel state={gameState} {ballot} {controller} />{/snippet}
  {#snippet legend()}
    <BoardLegend marks={['request', 'reply', 'promise', 'vote', 'chosen', 'changed']} />
  {/snippet}
</BallotGrid>

<style>
.phase {
  font-size: 13px;
  font-weight: 700;
}
.bracket {
  stroke: var(--edge);
}
</style>
