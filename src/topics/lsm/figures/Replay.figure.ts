import type { FigureSpec } from '#player/stage.ts';
import { sampleReplayScenario } from '../scenarios/replay.ts';
import ReplayControls from './ReplayControls.svelte';
import ReplayStage from './ReplayStage.svelte';

export default {
  title: 'A real store',
  extraHeight: 170,
  stage: ReplayStage,
  controls: ReplayControls,
  scenarios: [sampleReplayScenario],
} satisfies FigureSpec;
