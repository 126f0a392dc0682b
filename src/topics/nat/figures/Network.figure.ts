import type { FigureSpec } from '#player/stage.ts';
import { traversalScenarios } from '../scenarios/traversal.ts';
import NetworkStage from './NetworkStage.svelte';

export default {
  title: 'Hole punching through NATs',
  extraHeight: 160,
  stage: NetworkStage,
  scenarios: traversalScenarios,
} satisfies FigureSpec;
