import type { FigureSpec } from '#player/stage.ts';
import { yourHandler } from '../scenarios/yours.ts';
import YoursControls from './YoursControls.svelte';
import YoursStage from './YoursStage.svelte';

export default {
  title: 'Your own handler',
  extraHeight: 220,
  stage: YoursStage,
  controls: YoursControls,
  scenarios: [yourHandler],
} satisfies FigureSpec;
