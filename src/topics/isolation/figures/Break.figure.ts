import type { FigureSpec } from '#player/stage.ts';
import BreakStage from './BreakStage.svelte';

export default {
  title: 'Break a rule',
  stage: BreakStage,
  scenarios: [],
} satisfies FigureSpec;
