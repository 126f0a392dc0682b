import type { FigureSpec } from '../../../player/stage.ts';
import { scenarios } from '../scenarios.ts';
import DecisionStage from './DecisionStage.svelte';

export default {
  title: 'Which files next',
  panelHeight: 130,
  stage: DecisionStage,
  scenarios,
} satisfies FigureSpec;
