<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { LogFrame } from '../log/log-view.ts';
import LogFormalPage from './LogFormalPage.svelte';
import { createLogFormalPage } from './log-formal.ts';

const { frame, frames, controller }: StageProps = $props();
const before = $derived((frames as readonly LogFrame[])[frame.index - 1] ?? null);
const page = $derived(
  createLogFormalPage(before, frame as LogFrame, controller?.refusedAction?.action ?? null),
);
</script>

<LogFormalPage {page} />
