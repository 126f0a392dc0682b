import type { FigureSpec } from '#player/stage.ts';
import { historyScenarios } from '../scenarios/history.ts';
import TimeMachineStage from './TimeMachineStage.svelte';

export default {
  title: 'Three ways to merge',
  stage: TimeMachineStage,
  scenarios: historyScenarios,
} satisfies FigureSpec;
