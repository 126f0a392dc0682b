import type { FigureSpec } from '#player/stage.ts';
import { tuningScenarios } from '../scenarios/tuning.ts';
import TimeoutsStage from './TimeoutsStage.svelte';

export default {
  title: 'Your timeouts',
  extraHeight: 140,
  stage: TimeoutsStage,
  scenarios: tuningScenarios,
} satisfies FigureSpec;
