<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { windowEngine } from '../engine/real/window.ts';
import KeyMap from './KeyMap.svelte';
import { buildReplayView, getReplayExtent } from './replay-view.ts';

const stage = getStage<typeof windowEngine>();
const { frame, frames } = $derived(stage);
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
