<script lang="ts">
import type { StageProps } from '#player/stage.ts';
import type { GameFrame } from '../board/board-view.ts';
import { createFormalPage } from './formal-view.ts';
import LogFormalPage from './LogFormalPage.svelte';

const { frame, frames, controller }: StageProps = $props();
const before = $derived((frames as readonly GameFrame[])[frame.index - 1] ?? null);
const page = $derived(
  createFormalPage(before, frame as GameFrame, controller?.refusedAction?.action ?? null),
);
</script>

<LogFormalPage {page} />
