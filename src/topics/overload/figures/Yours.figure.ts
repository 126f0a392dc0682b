import type { FigureSpec } from '#player/stage.ts';
import { yoursScenarios } from '../scenarios/yours.ts';
import YoursControls from './YoursControls.svelte';
import YoursStage from './YoursStage.svelte';

export default {
  title: 'Your own service',
  // Height of the fields beyond that of one row of controls.
  panelHeight: 124,
  stage: YoursStage,
  controls: YoursControls,
  scenarios: yoursScenarios,
} satisfies FigureSpec;
