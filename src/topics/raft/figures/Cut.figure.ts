import type { FigureSpec } from '#player/stage.ts';
import { cutScenarios } from '../scenarios/question.ts';
import BoardStage from './BoardStage.svelte';

export default {
  title: 'Cut or keep?',
  extraHeight: 40,
  stage: BoardStage,
  scenarios: cutScenarios,
} satisfies FigureSpec;
