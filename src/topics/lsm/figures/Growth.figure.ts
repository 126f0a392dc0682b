import type { FigureSpec } from '../../../player/stage.ts';
import { growingScenarios } from '../growing-scenarios.ts';
import GrowthStage from './GrowthStage.svelte';

export default {
  title: 'The store that grows while it is empty',
  panelHeight: 100,
  stage: GrowthStage,
  scenarios: growingScenarios,
} satisfies FigureSpec;
