import type { FigureSpec } from '#player/stage.ts';
import { gameScenarios } from '../scenarios/game.ts';
import SimulatorStage from './SimulatorStage.svelte';

export default {
  title: 'Paxos simulator',
  extraHeight: 170,
  stage: SimulatorStage,
  scenarios: gameScenarios,
  pictureName: 'Board',
  loadTimeline: () => import('./timeline-source.ts'),
  loadMoreControls: () => import('./board/PastedGame.svelte'),
  loadAlgorithm: () => import('./algorithm/source.ts'),
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
