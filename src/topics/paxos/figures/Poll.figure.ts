import type { FigureSpec } from '#player/stage.ts';
import { pollScenarios } from '../scenarios/poll.ts';
import PollStage from './PollStage.svelte';

export default {
  title: 'A majority vote',
  stage: PollStage,
  scenarios: pollScenarios,
} satisfies FigureSpec;
