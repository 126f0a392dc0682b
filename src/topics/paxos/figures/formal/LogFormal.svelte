<script lang="ts">
import { getStage } from '#player/stage-context.ts';
import type { logEngine } from '../../engine/log/engine.ts';
import LogFormalPage from './LogFormalPage.svelte';
import { createLogFormalPage } from './log-formal.ts';

const stage = getStage<typeof logEngine>();
const { frame, frames, controller } = $derived(stage);
const before = $derived(frames[frame.index - 1] ?? null);
const page = $derived(
  createLogFormalPage(before, frame, controller?.refusedAction?.action ?? null),
);
</script>

<LogFormalPage {page} />
