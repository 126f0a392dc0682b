import type { FigureSpec } from '#player/stage.ts';
import { voteScenarios } from '../scenarios/question.ts';
import BoardStage from './BoardStage.svelte';

export default {
  title: 'Who may lead?',
  stage: BoardStage,
  panelHeight: 76,
  scenarios: voteScenarios,
} satisfies FigureSpec;
