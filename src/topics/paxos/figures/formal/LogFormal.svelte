<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { logEngine } from '../../engine/log/engine.ts';
import LogFormalPage from './LogFormalPage.svelte';
import { createLogFormalPage } from './log-formal.ts';

const { frame, frames, controller }: StageProps<typeof logEngine> = $props();
const before = $derived(frames[frame.index - 1] ?? null);
const page = $derived(
  createLogFormalPage(before, frame, controller?.refusedAction?.action ?? null),
);
</script>

<LogFormalPage {page} />
