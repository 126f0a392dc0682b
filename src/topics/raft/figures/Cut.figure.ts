import type { FigureSpec } from '#player/stage.ts';
import { cutScenarios } from '../scenarios/question.ts';
import BoardStage from './BoardStage.svelte';

export default {
  title: 'Cut or keep?',
  stage: BoardStage,
  panelHeight: 76,
  scenarios: cutScenarios,
} satisfies FigureSpec;
