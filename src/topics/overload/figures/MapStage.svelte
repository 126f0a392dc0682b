<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import { mapScenario } from '../scenarios/map.ts';
import MapGrid from './MapGrid.svelte';
import MapTile from './MapTile.svelte';

// The map and its tiles have different engines. The views below are typed by one each.
const stage = getStage();
const HEIGHT_PX = 342;
</script>

{#if stage.scenario.id === mapScenario.id}
  <MapGrid height={HEIGHT_PX} />
{:else}
  <MapTile height={HEIGHT_PX} />
{/if}
