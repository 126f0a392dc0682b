import type { FigureSpec } from '#player/stage.ts';
import { runningScenarios } from '../scenarios/running.ts';
import RunningStage from './RunningStage.svelte';

export default {
  title: 'A running store',
  extraHeight: 25,
  stage: RunningStage,
  scenarios: runningScenarios,
  pictureActions: ['rate', 'delete'],
  hidesPresets: true,
} satisfies FigureSpec;
