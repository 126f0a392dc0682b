import type { FigureSpec } from '../../../player/stage.ts';
import { boardScenarios } from '../board-scenarios.ts';
import SafeStage from './SafeStage.svelte';

export default {
  title: 'Is it safe?',
  stage: SafeStage,
  panelHeight: 120,
  scenarios: boardScenarios,
} satisfies FigureSpec;
