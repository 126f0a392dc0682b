import type { FigureSpec } from '#player/stage.ts';
import { scenarios } from '../scenarios/index.ts';
import { proofScenarios } from '../scenarios/proof.ts';
import SchedulerStage from './SchedulerStage.svelte';

export default {
  title: 'All that can happen',
  extraHeight: 40,
  stage: SchedulerStage,
  loadFormalView: () => import('./SchedulerFormal.svelte'),
  scenarios: [...scenarios, ...proofScenarios],
} satisfies FigureSpec;
