<script lang="ts">
import type { Component } from 'svelte';
import { PanelOutlet, setPanelOutlet } from '#drawing/panel-outlet.svelte.ts';
import type { StageProps } from './stage.ts';

/**
 * Picture of one frame, without motion. The stage's panel goes to an outlet that is not rendered.
 */
const { stage: Stage, ...props }: StageProps & { stage: Component<StageProps> } = $props();
setPanelOutlet(new PanelOutlet());
</script>

<Stage {...props} />
