import type { FigureSpec } from '#player/stage.ts';
import { yourSave } from '../scenarios/yours.ts';
import YoursControls from './YoursControls.svelte';
import YoursStage from './YoursStage.svelte';

export default {
  title: 'Yours',
  // Height of the heading, the remedies and the fields, beyond that of one row of controls.
  panelHeight: 342,
  stage: YoursStage,
  controls: YoursControls,
  scenarios: [yourSave],
} satisfies FigureSpec;
