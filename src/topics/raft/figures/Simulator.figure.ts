import type { FigureSpec } from '#player/stage.ts';
import { networkScenarios } from '../scenarios/network.ts';
import SimulatorStage from './SimulatorStage.svelte';

export default {
  title: 'Raft simulator',
  extraHeight: 120,
  stage: SimulatorStage,
  scenarios: networkScenarios,
  pictureName: 'Cluster',
  loadAlgorithm: () => import('./algorithm/source.ts'),
  loadTimeline: () => import('./network/timeline-source.ts'),
} satisfies FigureSpec;
