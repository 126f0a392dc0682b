import type { FigureSpec } from '#player/stage.ts';
import { networkScenarios } from '../scenarios/network.ts';
import NetworkPicture from './network/NetworkPicture.svelte';

export default {
  title: 'Raft messages',
  extraHeight: 60,
  stage: NetworkPicture,
  scenarios: networkScenarios,
  pictureName: 'Cluster',
  loadAlgorithm: () => import('./algorithm/source.ts'),
} satisfies FigureSpec;
