<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import BoardStage from './BoardStage.svelte';
import QuorumSummary from './checker/QuorumSummary.svelte';
import QuorumTable from './checker/QuorumTable.svelte';

/** The board with its quorum table. Its rows are low, to leave room for the checker's controls. */
const stage = getStage<typeof gameEngine>();
</script>

<BoardStage maxRowHeight={48}>
  {#snippet more()}<QuorumSummary board={stage.frame.state.config.board} />{/snippet}
  {#snippet settings()}
    <QuorumTable board={stage.frame.state.config.board} controller={stage.controller} />
  {/snippet}
</BoardStage>
