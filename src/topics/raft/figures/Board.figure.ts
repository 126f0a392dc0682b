import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import SearchableBoardStage from './SearchableBoardStage.svelte';

export default {
  title: 'Is it safe?',
  extraHeight: 80,
  stage: SearchableBoardStage,
  scenarios: boardScenarios,
  loadMoreControls: () => import('./PastedGame.svelte'),
} satisfies FigureSpec;
