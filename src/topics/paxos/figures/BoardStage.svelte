<script lang="ts">
import type { Snippet } from 'svelte';
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import type { GameAction } from '../engine/game/types.ts';
import { checkAgreement } from '../engine/spec/invariants.ts';
import BoardLegend, { type BoardMark } from './BoardLegend.svelte';
import {
  countColumns,
  createBoardView,
  getActiveBallot,
  hasPhase1,
  withOutcomes,
} from './board/board-view.ts';
import CellButtons from './board/CellButtons.svelte';
import { listCitedCells } from './board/cell-actions.ts';
import { createForceAction, describeSearchResult } from './board/forced-step.ts';
import ProposerPanel from './board/ProposerPanel.svelte';
import BallotGrid from './grid/BallotGrid.svelte';
import { createGridLayout } from './grid/grid-layout.ts';

interface Props {
  /** Content at the end of the panel. */
  more?: Snippet;
  settings?: Snippet;
  /** Largest height of a row, in CSS pixels. */
  maxRowHeight?: number;
}

/** The board without messages: promises, accepted values and each ballot's outcome. */
const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);
const { more, settings, maxRowHeight = 76 }: Props = $props();

/** Height that the rows share, in CSS pixels. */
const ROWS_HEIGHT = 240;

const gameState = $derived(frame.state);
const rows = $derived(gameState.config.board.acceptors);
const columns = $derived(countColumns(gameState, frames.at(-1)!.state, 1));
const layout = $derived(
  createGridLayout({
    rows,
    columns,
    rowHeight: Math.min(maxRowHeight, Math.floor(ROWS_HEIGHT / rows)),
  }),
);
const focusedBallot = $derived(controller?.selection.ballot ?? getActiveBallot(frame));
const showsPromises = $derived(hasPhase1(gameState));
const view = $derived(
  withOutcomes(createBoardView(frame, { columns, focusedBallot, showsPromises }), gameState),
);
const marks = $derived<readonly BoardMark[]>([
  'vote',
  ...(showsPromises ? (['promise', 'closed'] as const) : []),
  'changed',
  'chosen',
  ...(checkAgreement(frames.at(-1)!.state.spec) === null ? [] : (['conflict'] as const)),
]);

const refusedAction = $derived(controller?.refusedAction?.action);
const forceAction = $derived(refusedAction && createForceAction(gameState, refusedAction));
/** Status of the search after a forced action, and the frame of that action. */
let search = $state.raw<{ readonly at: typeof frame; readonly text: string } | null>(null);

/** Forces the refused action, then plays the shortest run to two chosen values. */
async function force(action: GameAction): Promise<void> {
  controller?.act(action);
  const at = frame;
  search = { at, text: 'Searching for a safety violation…' };
  const { searchDisagreement } = await import('../workers/check-client.ts');
  const result = await searchDisagreement(at.state);
  search = result.moves ? null : { at, text: describeSearchResult(result) };
  if (!result.moves || frame !== at) return;
  for (const next of result.moves) controller?.act(next);
  controller?.goToFrame(at.index);
  controller?.playToEnd('story');
}
</script>

{#snippet notice()}
  {#if forceAction}
    A rule forbids that.
    <button type="button" class="anyway" data-name="anyway" onclick={() => force(forceAction)}>
      Do it anyway
    </button>
  {:else}
    <span data-name="search">{search?.text}</span>
  {/if}
{/snippet}

<BallotGrid {view} {layout} citedCells={listCitedCells(gameState, refusedAction)} {settings}>
  {#snippet overlay()}
    {#if controller}<CellButtons state={gameState} {view} {layout} {controller} />{/if}
  {/snippet}
  {#snippet panel()}
    <ProposerPanel
      state={gameState}
      ballot={focusedBallot ?? 0}
      {controller}
      hidesAnswer
      notice={forceAction || search?.at === frame ? notice : undefined}
    />
    {@render more?.()}
  {/snippet}
  {#snippet legend()}<BoardLegend {marks} />{/snippet}
</BallotGrid>

<style>
.anyway {
  border-color: var(--danger);
  color: var(--danger-ink);
}
</style>
