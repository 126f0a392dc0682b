import type { FigureSpec } from '../../../player/stage.ts';
import { ownScenarios } from '../own-scenarios.ts';
import OwnStage from './OwnStage.svelte';

export default {
  title: 'Your protocol',
  panelHeight: 172,
  stage: OwnStage,
  scenarios: ownScenarios,
} satisfies FigureSpec;
