<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { explorationEngine } from '../engine/exploration/engine.ts';
import OrdersStage from './OrdersStage.svelte';

/** `OrdersStage` with the level buttons above the picture. */
const props: StageProps<typeof explorationEngine> = $props();
</script>

<OrdersStage {...props} hasLevelBar />
