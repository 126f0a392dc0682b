import type { FigureSpec } from '#player/stage.ts';
import { boardScenarios } from '../scenarios/board.ts';
import CutsStage from './CutsStage.svelte';

export default {
  title: 'Every cut',
  stage: CutsStage,
  scenarios: boardScenarios,
} satisfies FigureSpec;
