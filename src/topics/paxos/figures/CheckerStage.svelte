<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { GameState } from '../engine/game/types.ts';
import BoardStage from './BoardStage.svelte';
import QuorumTable from './checker/QuorumTable.svelte';

/** The board with its quorum table. */
const props: StageProps = $props();
</script>

<BoardStage {...props}>
  {#snippet more()}
    <QuorumTable board={(props.frame.state as GameState).config.board} controller={props.controller} />
  {/snippet}
</BoardStage>
