import type { FigureSpec } from '#player/stage.ts';
import { discoveryScenarios } from '../scenarios/discovery.ts';
import DiscoveryStage from './DiscoveryStage.svelte';

export default {
  title: 'Finding out about a NAT',
  panelHeight: 275,
  stage: DiscoveryStage,
  scenarios: discoveryScenarios,
} satisfies FigureSpec;
