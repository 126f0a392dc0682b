import type { FigureSpec } from '#player/stage.ts';
import { checkpointScenarios } from '../scenarios/checkpoint.ts';
import CheckpointsStage from './CheckpointsStage.svelte';

export default {
  title: 'The bill',
  stage: CheckpointsStage,
  scenarios: checkpointScenarios,
} satisfies FigureSpec;
