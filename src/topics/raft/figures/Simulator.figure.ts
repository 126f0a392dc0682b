import type { FigureSpec } from '#player/stage.ts';
import { networkScenarios } from '../scenarios/network.ts';
import SimulatorStage from './SimulatorStage.svelte';
import { networkViews } from './views.ts';

export default {
  title: 'Raft simulator',
  extraHeight: 120,
  stage: SimulatorStage,
  scenarios: networkScenarios,
  ...networkViews,
} satisfies FigureSpec;
