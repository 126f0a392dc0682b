import type { FigureSpec } from '#player/stage.ts';
import NetworkStage from './NetworkStage.svelte';

export default {
  title: 'One round of three machines',
  stage: NetworkStage,
  scenarios: [],
} satisfies FigureSpec;
