import type { FigureSpec } from '#player/stage.ts';
import { readScenarios } from '../scenarios/clock.ts';
import ReadsStage from './ReadsStage.svelte';

export default {
  title: 'Who do you ask?',
  panelHeight: 180,
  stage: ReadsStage,
  scenarios: readScenarios,
} satisfies FigureSpec;
