<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { liveEngine } from '../../engine/live.ts';
import ServicePicture from './ServicePicture.svelte';

const stage = getStage<typeof liveEngine>();
const { frame } = $derived(stage);
</script>

<ServicePicture state={frame.state} />
