<script lang="ts">
import type { Component } from 'svelte';
import { getStage } from '../stage-context.ts';
import { isQuestionOpen } from './open-question.ts';
import { takePlace } from './take-place.ts';
import type { ViewProps } from './view.ts';

/**
 * A view on a page. It lies over the stage, which stays mounted with its keys and settings. In a
 * wide figure the stage is narrowed to its phone layout, and the view lies beside the picture.
 */
interface Props extends Pick<ViewProps, 'onrange' | 'comparedLength'> {
  view: Component<ViewProps>;
  /** Whether the view replaces only the picture, at every width. */
  keepsPanel: boolean;
}
const { view: View, keepsPanel, comparedLength, onrange }: Props = $props();
const stage = getStage();
let element = $state<HTMLElement>();

const figureId = $derived(element?.closest('.figure')?.id);
const scenarioId = $derived(stage.scenario.id);
const hidesLaterFrames = $derived(figureId === undefined || isQuestionOpen(figureId, scenarioId));
</script>

<div class="view" bind:this={element} {@attach (view) => takePlace(view, keepsPanel)}>
  <div class="content">
    <View isStatic={false} {hidesLaterFrames} {comparedLength} {onrange} />
  </div>
</div>

<style>
.view {
  position: absolute;
  z-index: 1;
  inset: 0 0 0 var(--view-left, 0);
  max-height: var(--view-height, none);
  padding: var(--stage-padding);
  background: var(--board);
}
.content {
  container-type: size;
  height: 100%;
}
</style>
