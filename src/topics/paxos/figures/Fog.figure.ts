import type { FigureSpec } from '#player/stage.ts';
import { gameScenarios } from '../scenarios/game.ts';
import FogStage from './FogStage.svelte';

export default {
  title: 'Lost, late and duplicated messages',
  extraHeight: 150,
  stage: FogStage,
  scenarios: gameScenarios,
  pictureName: 'Board',
  loadAlgorithm: () => import('./algorithm/source.ts'),
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
