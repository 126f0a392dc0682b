import type { FigureSpec } from '#player/stage.ts';
import { saveScenarios, strangerScenarios } from '../scenarios/save.ts';
import SimulatorStage from './SimulatorStage.svelte';

export default {
  title: 'fsync and rename simulator',
  extraHeight: 150,
  stage: SimulatorStage,
  scenarios: [...saveScenarios, ...strangerScenarios],
  pictureActions: ['cut'],
} satisfies FigureSpec;
