import type { FigureSpec } from '#player/stage.ts';
import OneRuleOffStage from './OneRuleOffStage.svelte';

export default {
  title: 'The Paxos board, one rule off',
  stage: OneRuleOffStage,
  scenarios: [],
} satisfies FigureSpec;
