<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { boardEngine } from '../engine/board.ts';
import { createBoardControls } from './board-controls.svelte.ts';
import HandlerBoard from './HandlerBoard.svelte';

const stage = getStage<typeof boardEngine>();
const controls = createBoardControls(stage);
</script>

<HandlerBoard frame={stage.frame} controls={stage.controller && controls} />
