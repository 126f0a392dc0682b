import type { FigureSpec } from '#player/stage.ts';
import ShuffleStage from './ShuffleStage.svelte';

/** Board of the games in `challenges.ts`, which bring their own scenarios. */
export default {
  title: 'Make the shuffle',
  stage: ShuffleStage,
  scenarios: [],
} satisfies FigureSpec;
