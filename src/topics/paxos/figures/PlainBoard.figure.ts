import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import PlainBoardStage from './PlainBoardStage.svelte';

export default {
  title: 'The Paxos board',
  stage: PlainBoardStage,
  scenarios: boardScenarios,
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
