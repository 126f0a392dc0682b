<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import KeyMap from './KeyMap.svelte';
import { buildSimView, getSimExtent, type SimFrame } from './sim-view.ts';

const { frame, frames, scenario }: StageProps = $props();
const run = $derived(frames as readonly SimFrame[]);
const view = $derived(buildSimView(frame as SimFrame, run));
</script>

<KeyMap {view} extent={getSimExtent(run)} label={scenario.engine.caption(frame.state, frame.events)} />
