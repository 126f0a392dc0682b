<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { windowEngine } from '../engine/real/window.ts';
import KeyMap from './KeyMap.svelte';
import { buildReplayView, getReplayExtent } from './replay-view.ts';

const { frame, frames }: StageProps<typeof windowEngine> = $props();
const view = $derived(buildReplayView(frame, frames));
</script>

<KeyMap
  {view}
  extent={getReplayExtent(frames)}
  tones={[
    'active',
    'calm',
    'fresh',
    ...(view.levels.some(({ tombstoneNote }) => tombstoneNote) ? (['danger'] as const) : []),
  ]}
/>
