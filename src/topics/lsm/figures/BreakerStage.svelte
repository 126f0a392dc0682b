<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import FlowStage from './store/FlowStage.svelte';

const { frame, frames }: StageProps<typeof simEngine> = $props();
</script>

<FlowStage {frame} {frames} minLevels={3} minSlots={6} hasOutput />
