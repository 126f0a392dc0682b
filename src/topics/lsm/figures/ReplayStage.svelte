<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import KeyMap from './KeyMap.svelte';
import { buildReplayView, getReplayExtent, type ReplayFrame } from './replay-view.ts';

const { frame, frames, scenario }: StageProps = $props();
const run = $derived(frames as readonly ReplayFrame[]);
const view = $derived(buildReplayView(frame as ReplayFrame, run));
</script>

<KeyMap
  {view}
  extent={getReplayExtent(run)}
  label={scenario.engine.caption(frame.state, frame.events)}
  legend={['active', 'calm', 'fresh', ...(view.levels.some(({ tombstoneNote }) => tombstoneNote) ? ['danger'] as const : [])]}
/>
