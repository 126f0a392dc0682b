<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { simEngine } from '../engine/sim/engine.ts';
import { createColumnLayout } from './store/column-layout.ts';
import StoreStage from './store/StoreStage.svelte';

/** The store with a column for each key, as a compaction reads it. */
const stage = getStage<typeof simEngine>();
const { frame, frames } = $derived(stage);
const run = $derived(frames);
const layOut = $derived(createColumnLayout(run));
const layouts = $derived(layOut(frame));
</script>

<StoreStage {frame} frames={run} {layouts} />
