import type { FigureSpec } from '#player/stage.ts';
import { gameScenarios } from '../scenarios/game.ts';
import FogStage from './FogStage.svelte';
import { gameViews } from './views.ts';

export default {
  title: 'An unreliable network',
  extraHeight: 150,
  stage: FogStage,
  scenarios: gameScenarios,
  ...gameViews,
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
