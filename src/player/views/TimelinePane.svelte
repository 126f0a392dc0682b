<script lang="ts">
import { getStage } from '../stage-context.ts';
import type { TimelineSource } from './timeline/source.ts';
import TimelineView from './timeline/TimelineView.svelte';
import type { ViewProps } from './view.ts';

/** Connects the Timeline to a figure's frame and controller. */
interface Props extends ViewProps {
  source: TimelineSource;
}
const { source, isStatic, hidesLaterFrames, comparedLength, onrange }: Props = $props();
const stage = getStage();
const { frame, frames, scenario, controller } = $derived(stage);
</script>

<TimelineView
  {source}
  {frames}
  index={frame.index}
  {scenario}
  {isStatic}
  {hidesLaterFrames}
  {comparedLength}
  onselect={(index) => controller?.goToFrame(index)}
  onrange={(range) => onrange?.(range)}
/>
