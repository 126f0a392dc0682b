import type { FigureSpec } from '#player/stage.ts';
import RivalStage from './RivalStage.svelte';

export default {
  title: 'Raft, as a leader sees it',
  stage: RivalStage,
  scenarios: [],
} satisfies FigureSpec;
