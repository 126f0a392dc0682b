<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { gameEngine } from '../engine/game/engine.ts';
import BoardStage from './BoardStage.svelte';

const props: StageProps<typeof gameEngine> = $props();
</script>

<BoardStage {...props} isPlain />
