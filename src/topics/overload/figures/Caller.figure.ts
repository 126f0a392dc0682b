import type { FigureSpec } from '#player/stage.ts';
import { stopScenarios } from '../scenarios/stop.ts';
import CallerStage from './CallerStage.svelte';

export default {
  title: 'Follow one caller',
  stage: CallerStage,
  scenarios: stopScenarios,
} satisfies FigureSpec;
