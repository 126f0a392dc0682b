import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import SearchableBoardStage from './SearchableBoardStage.svelte';

export default {
  title: 'Is it safe?',
  stage: SearchableBoardStage,
  panelHeight: 120,
  scenarios: boardScenarios,
  loadMoreControls: () => import('./PastedGame.svelte'),
} satisfies FigureSpec;
