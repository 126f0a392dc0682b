import type { FigureSpec } from '#player/stage.ts';
import { writeCostScenarios } from '../scenarios/write-cost.ts';
import BillStage from './BillStage.svelte';

export default {
  title: 'Write amplification',
  extraHeight: 30,
  stage: BillStage,
  scenarios: writeCostScenarios,
} satisfies FigureSpec;
