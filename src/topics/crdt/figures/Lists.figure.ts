import type { FigureSpec } from '#player/stage.ts';
import { writingScenarios } from '../scenarios/writing.ts';
import ListsStage from './ListsStage.svelte';

export default {
  title: 'Out of the tunnel',
  stage: ListsStage,
  scenarios: writingScenarios,
} satisfies FigureSpec;
