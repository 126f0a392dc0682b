import type { FigureSpec } from '#player/stage.ts';
import { scenarios } from '../scenarios/index.ts';
import { proofScenarios } from '../scenarios/proof.ts';
import { votingScenarios } from '../scenarios/voting.ts';
import SimulatorStage from './SimulatorStage.svelte';
import { RUN_VIEWS } from './views/run-views.ts';

export default {
  ...RUN_VIEWS,
  title: 'FLP simulator',
  extraHeight: 100,
  stage: SimulatorStage,
  scenarios: [...votingScenarios, ...scenarios, ...proofScenarios],
  pictureActions: ['deliver', 'step', 'stop'],
} satisfies FigureSpec;
