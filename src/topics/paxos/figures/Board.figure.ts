import type { FigureSpec } from '#player/stage.ts';
import { gameScenarios } from '../scenarios/game.ts';
import BoardStage from './BoardStage.svelte';

export default {
  title: 'The Paxos board',
  stage: BoardStage,
  scenarios: gameScenarios,
  loadMoreControls: () => import('./board/PastedGame.svelte'),
  pictureName: 'Board',
  loadAlgorithm: () => import('./algorithm/source.ts'),
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
