<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import QueueDelayPair from './QueueDelayPair.svelte';
import StallPair from './StallPair.svelte';

// The two comparisons have different engines. The views below are typed by one each.
const stage = getStage();
</script>

{#if 'stops' in stage.frame.state.config}
  <StallPair />
{:else}
  <QueueDelayPair />
{/if}
