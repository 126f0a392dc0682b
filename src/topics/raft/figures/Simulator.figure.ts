import type { FigureSpec } from '#player/stage.ts';
import { networkScenarios } from '../scenarios/network.ts';
import { anyGame } from '../scenarios/typed.ts';
import SimulatorOrBoardStage from './SimulatorOrBoardStage.svelte';
import { networkViews } from './views.ts';

export default {
  title: 'Raft simulator',
  extraHeight: 120,
  stage: SimulatorOrBoardStage,
  scenarios: [...networkScenarios, anyGame],
  ...networkViews,
  loadRunField: () => import('./PastedGame.svelte'),
  typedEngine: anyGame.engine,
  pictureActions: ['timeout', 'crash', 'restart', 'partition', 'write', 'deliver', 'drop'],
} satisfies FigureSpec;
