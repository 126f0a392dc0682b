import type { FigureSpec } from '../../../player/stage.ts';
import { sampleWaits } from '../waits-scenario.ts';
import WaitsControls from './WaitsControls.svelte';
import WaitsStage from './WaitsStage.svelte';

export default {
  title: 'Why writes wait',
  panelHeight: 185,
  stage: WaitsStage,
  controls: WaitsControls,
  scenarios: [sampleWaits],
} satisfies FigureSpec;
