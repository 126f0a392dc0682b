<script lang="ts">
import type { Component } from 'svelte';
import { PictureDescription, setPictureDescription } from '#drawing/description.svelte.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import { provideStage, type StageSource } from '#player/stage-context.ts';

/** Renders a stage on the server, and hands over its description before the stage is destroyed. */
interface Props extends StageSource {
  stage: Component;
  onrendered: (description: PictureDescription) => void;
}
const { stage: Stage, onrendered, ...source }: Props = $props();
// svelte-ignore state_referenced_locally: the component is rendered once
provideStage(source);
setPanelOutlet(new PanelOutlet());
const description = setPictureDescription(new PictureDescription(() => ''));
</script>

<Stage />
{onrendered(description)}
