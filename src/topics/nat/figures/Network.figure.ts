import type { FigureSpec } from '#player/stage.ts';
import { traversalScenarios } from '../scenarios/traversal.ts';
import NetworkStage from './NetworkStage.svelte';

export default {
  title: 'NAT traversal, packet by packet',
  extraHeight: 160,
  stage: NetworkStage,
  scenarios: traversalScenarios,
} satisfies FigureSpec;
