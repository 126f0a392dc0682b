import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import { yourHandler } from '../scenarios/yours.ts';
import SimulatorStage from './SimulatorStage.svelte';

export default {
  title: 'Exactly-once simulator',
  extraHeight: 140,
  stage: SimulatorStage,
  scenarios: [...boardScenarios, yourHandler],
  pictureActions: ['watch', 'edit', 'client', 'hang-up'],
} satisfies FigureSpec;
