<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import FlowStage from './store/FlowStage.svelte';

const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
</script>

<FlowStage {frame} {frames} minLevels={3} minSlots={6} hasOutput />
