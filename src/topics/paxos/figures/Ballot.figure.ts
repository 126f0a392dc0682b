import type { FigureSpec } from '#player/stage.ts';
import { presetScenarios } from '../scenarios/presets.ts';
import BallotStage from './BallotStage.svelte';

export default {
  title: 'One ballot, message by message',
  stage: BallotStage,
  scenarios: presetScenarios,
  pictureName: 'Board',
  loadAlgorithm: () => import('./algorithm/source.ts'),
  loadFormalView: () => import('./formal/FormalPanel.svelte'),
} satisfies FigureSpec;
