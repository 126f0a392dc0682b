import type { FigureSpec } from '#player/stage.ts';
import { stallScenario } from '../scenarios/stall.ts';
import WaitsControls from './WaitsControls.svelte';
import WaitsStage from './WaitsStage.svelte';

export default {
  title: 'Write stalls',
  extraHeight: 250,
  stage: WaitsStage,
  controls: WaitsControls,
  scenarios: [stallScenario],
} satisfies FigureSpec;
