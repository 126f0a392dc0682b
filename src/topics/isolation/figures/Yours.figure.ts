import type { FigureSpec } from '#player/stage.ts';
import { customScenarios } from '../scenarios/custom.ts';
import CustomStage from './CustomStage.svelte';

export default {
  title: 'Your transactions',
  stage: CustomStage,
  scenarios: customScenarios,
} satisfies FigureSpec;
