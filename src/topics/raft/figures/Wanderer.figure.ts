import type { FigureSpec } from '../../../player/stage.ts';
import { wandererScenarios } from '../wanderer-scenarios.ts';
import WandererStage from './WandererStage.svelte';

export default {
  title: 'The wanderer',
  panelHeight: 80,
  stage: WandererStage,
  scenarios: wandererScenarios,
} satisfies FigureSpec;
