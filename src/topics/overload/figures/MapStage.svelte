<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import { mapScenario } from '../scenarios/map.ts';
import MapGrid from './MapGrid.svelte';
import MapTile from './MapTile.svelte';

const props: StageProps = $props();
const HEIGHT_PX = 336;
const View = $derived(props.scenario.id === mapScenario.id ? MapGrid : MapTile);
</script>

<View {...props} height={HEIGHT_PX} />
