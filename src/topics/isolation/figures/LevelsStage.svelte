<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import OrdersStage from './OrdersStage.svelte';

/** `OrdersStage` with the level buttons above the picture. */
const props: StageProps = $props();
</script>

<OrdersStage {...props} hasLevelBar />
