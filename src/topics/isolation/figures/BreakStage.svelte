<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { isolationEngine } from '../engine/engine.ts';
import ConsolesStage from './ConsolesStage.svelte';

/** Stage of the games in which the player provokes an anomaly. */
const props: StageProps<typeof isolationEngine> = $props();
</script>

<ConsolesStage {...props} inGame />
