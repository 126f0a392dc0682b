import type { FigureSpec } from '#player/stage.ts';
import { writeCostScenarios } from '../scenarios/write-cost.ts';
import WriteCostStage from './write-cost/WriteCostStage.svelte';

export default {
  title: 'Write amplification',
  extraHeight: 10,
  stage: WriteCostStage,
  scenarios: writeCostScenarios,
} satisfies FigureSpec;
