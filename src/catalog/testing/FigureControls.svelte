<script lang="ts">
import type { Component } from 'svelte';
import { PictureDescription, setPictureDescription } from '#drawing/description.svelte.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { AnyStageController, FigureSpec, RunFieldProps } from '#player/stage.ts';
import { provideStage, type StageSource } from '#player/stage-context.ts';

/** Renders a stage on the server, with every part that can have a control. */
interface Props extends StageSource {
  stage: Component;
  controller: AnyStageController;
  extras: readonly NonNullable<FigureSpec['controls']>[];
  field?: Component<RunFieldProps> | undefined;
}
const { stage: Stage, extras, field: Field, ...source }: Props = $props();
// svelte-ignore state_referenced_locally: the component is rendered once
provideStage(source);
const outlet = setPanelOutlet(new PanelOutlet());
setPictureDescription(new PictureDescription(() => ''));
</script>

<Stage />
{#each ['field', 'panel', 'settings', 'action', 'bar'] as const as part (part)}
  {@render outlet.parts[part]?.()}
{/each}
{#each extras as Extra (Extra)}
  <Extra frame={source.frame} controller={source.controller} open={source.controller.open} />
{/each}
{#if Field}<Field open={source.controller.open} config={source.scenario.config} draft={{}} />{/if}
