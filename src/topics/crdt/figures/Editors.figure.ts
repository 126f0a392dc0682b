import type { FigureSpec } from '#player/stage.ts';
import { writingScenarios } from '../scenarios/writing.ts';
import EditorsStage from './EditorsStage.svelte';

export default {
  title: 'Write in it together',
  stage: EditorsStage,
  scenarios: writingScenarios,
} satisfies FigureSpec;
