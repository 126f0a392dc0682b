import type { FigureSpec } from '#player/stage.ts';
import LoseEventStage from './delivery/LoseEventStage.svelte';

export default {
  title: 'Lose an event',
  stage: LoseEventStage,
  scenarios: [],
} satisfies FigureSpec;
