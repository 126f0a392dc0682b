import type { FigureSpec } from '#player/stage.ts';
import { spaceGrowthScenarios } from '../scenarios/space-growth.ts';
import GrowthStage from './GrowthStage.svelte';

export default {
  title: 'Deletes that free no space',
  extraHeight: 70,
  stage: GrowthStage,
  scenarios: spaceGrowthScenarios,
} satisfies FigureSpec;
