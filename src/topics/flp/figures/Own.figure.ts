import type { FigureSpec } from '#player/stage.ts';
import { templateScenarios } from '../scenarios/custom.ts';
import CustomStage from './CustomStage.svelte';

export default {
  title: 'Your protocol',
  extraHeight: 120,
  stage: CustomStage,
  scenarios: templateScenarios,
} satisfies FigureSpec;
