<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { gameEngine } from '../../engine/game/engine.ts';
import { createFormalPage } from './formal-view.ts';
import LogFormalPage from './LogFormalPage.svelte';

const stage = getStage<typeof gameEngine>();
const { frame, frames, controller } = $derived(stage);
const before = $derived(frames[frame.index - 1] ?? null);
const page = $derived(createFormalPage(before, frame, controller?.refusedAction?.action ?? null));
</script>

<LogFormalPage {page} />
