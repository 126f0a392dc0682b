import type { FigureSpec } from '../../../player/stage.ts';
import { gameScenarios } from '../game-scenarios.ts';
import CheckerControls from './CheckerControls.svelte';
import CheckerStage from './CheckerStage.svelte';

export default {
  title: 'Every position',
  panelHeight: 310,
  stage: CheckerStage,
  explainsRefusals: true,
  scenarios: gameScenarios,
  controls: CheckerControls,
  loadFormalView: () => import('./FormalPanel.svelte'),
} satisfies FigureSpec;
