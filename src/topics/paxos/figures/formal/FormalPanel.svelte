<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { createFormalPage } from './formal-view.ts';
import LogFormalPage from './LogFormalPage.svelte';

const { frame, frames, controller }: StageProps<typeof gameEngine> = $props();
const before = $derived(frames[frame.index - 1] ?? null);
const page = $derived(createFormalPage(before, frame, controller?.refusedAction?.action ?? null));
</script>

<LogFormalPage {page} />
