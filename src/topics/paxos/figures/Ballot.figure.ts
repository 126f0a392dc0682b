import type { FigureSpec } from '#player/stage.ts';
import { presetScenarios } from '../scenarios/presets.ts';
import BallotStage from './BallotStage.svelte';
import { gameViews } from './views.ts';

export default {
  title: 'One ballot of Paxos',
  stage: BallotStage,
  scenarios: presetScenarios,
  ...gameViews,
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
