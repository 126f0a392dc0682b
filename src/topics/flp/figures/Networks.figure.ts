import type { FigureSpec } from '#player/stage.ts';
import { networkScenarios } from '../scenarios/networks.ts';
import NetworksStage from './networks/NetworksStage.svelte';

export default {
  title: 'Random delays',
  stage: NetworksStage,
  scenarios: networkScenarios,
  hidesPresets: true,
} satisfies FigureSpec;
