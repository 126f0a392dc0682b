import type { FigureSpec } from '#player/stage.ts';
import { spaceGrowthScenarios } from '../scenarios/space-growth.ts';
import GrowthStage from './GrowthStage.svelte';

export default {
  title: 'The store that grows while it is empty',
  extraHeight: 70,
  stage: GrowthStage,
  scenarios: spaceGrowthScenarios,
} satisfies FigureSpec;
