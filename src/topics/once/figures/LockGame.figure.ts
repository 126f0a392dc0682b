import type { FigureSpec } from '#player/stage.ts';
import LockGameStage from './LockGameStage.svelte';

export default {
  title: 'Past the fence',
  stage: LockGameStage,
  scenarios: [],
} satisfies FigureSpec;
