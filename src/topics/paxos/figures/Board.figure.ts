import type { FigureSpec } from '../../../player/stage.ts';
import { gameScenarios } from '../game-scenarios.ts';
import BoardStage from './BoardStage.svelte';

export default {
  title: 'The Paxos board',
  panelHeight: 340,
  stage: BoardStage,
  explainsRefusals: true,
  scenarios: gameScenarios,
  loadMoreControls: () => import('./PastedGame.svelte'),
  loadFormalView: () => import('./FormalPanel.svelte'),
} satisfies FigureSpec;
