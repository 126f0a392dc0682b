<script lang="ts">
import type { Component } from 'svelte';
import { setFrameCaption } from '#drawing/frame-caption.ts';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { AnyStageProps } from './stage.ts';

/**
 * Picture of one frame, without motion. The stage's panel goes to an outlet that is not rendered.
 */
const { stage: Stage, ...props }: AnyStageProps & { stage: Component<AnyStageProps> } = $props();
setPanelOutlet(new PanelOutlet());
setFrameCaption(() => props.scenario.engine.caption(props.frame.state, props.frame.events));
</script>

<Stage {...props} />
