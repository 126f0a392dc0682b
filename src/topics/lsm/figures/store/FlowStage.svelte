<script lang="ts">
import type { StageParts } from '#drawing/panel-outlet.svelte.ts';
import type { SimFrame } from '../sim-view.ts';
import { createFlowLayout, type FlowOptions } from './flow-layout.ts';
import StoreStage from './StoreStage.svelte';

/** A store with one row for each level. */
interface Props extends Omit<StageParts, 'legend'>, Partial<FlowOptions> {
  frame: SimFrame;
  frames: readonly SimFrame[];
  selectedKey?: number | null;
}
const { frame, frames, minLevels = 1, hasOutput = false, minSlots = 9, ...rest }: Props = $props();
// Deriving the array first keeps a step from measuring the run again.
const run = $derived(frames);
const layOut = $derived(createFlowLayout(run, { minLevels, hasOutput, minSlots }));
const layouts = $derived(layOut(frame));
</script>

<StoreStage {frame} frames={run} {layouts} {...rest} />
