<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { flpEngine } from '../engine/run/engine.ts';
import NetworkPicture from './configuration/NetworkPicture.svelte';

/** Board of the game, in which the reader only delivers messages. */
const stage = getStage<typeof flpEngine>();
const { frame, controller } = $derived(stage);
</script>

<NetworkPicture {frame} act={controller?.act} />
