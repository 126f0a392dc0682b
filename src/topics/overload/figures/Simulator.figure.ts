import type { FigureSpec } from '#player/stage.ts';
import { liveScenarios } from '../scenarios/live.ts';
import SimulatorStage from './service/SimulatorStage.svelte';

export default {
  title: 'Retry storm simulator',
  stage: SimulatorStage,
  scenarios: liveScenarios,
  pictureActions: ['restart', 'switch'],
} satisfies FigureSpec;
