import type { FigureSpec } from '../../../player/stage.ts';
import { yoursScenarios } from '../yours-scenarios.ts';
import YoursStage from './YoursStage.svelte';

export default {
  title: 'Your transactions',
  panelHeight: 205,
  stage: YoursStage,
  scenarios: yoursScenarios,
} satisfies FigureSpec;
