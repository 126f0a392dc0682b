import type { FigureSpec } from '#player/stage.ts';
import LeaderStage from './LeaderStage.svelte';

export default {
  title: 'Paxos, as a proposer sees it',
  stage: LeaderStage,
  scenarios: [],
} satisfies FigureSpec;
