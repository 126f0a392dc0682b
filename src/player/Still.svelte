<script lang="ts">
import type { Component } from 'svelte';
import { PanelOutlet, setPanelOutlet } from '../drawing/panel-outlet.svelte.ts';
import type { StageProps } from './stage.ts';

/** One frame's picture by itself: a panel has a place here, and is not shown. */
const { stage: Stage, ...props }: StageProps & { stage: Component<StageProps> } = $props();
setPanelOutlet(new PanelOutlet());
</script>

<Stage {...props} />
