<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import KeyMap from './KeyMap.svelte';
import { buildSimView, getSimExtent } from './sim-view.ts';

const { frame, frames }: StageProps<typeof simEngine> = $props();
const view = $derived(buildSimView(frame, frames));
</script>

<KeyMap {view} extent={getSimExtent(frames)} />
