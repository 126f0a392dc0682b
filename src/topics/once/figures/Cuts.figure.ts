import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import CutsStage from './CutsStage.svelte';

export default {
  title: 'Every cut',
  extraHeight: 60,
  stage: CutsStage,
  scenarios: boardScenarios,
} satisfies FigureSpec;
