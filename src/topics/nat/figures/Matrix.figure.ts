import type { FigureSpec } from '#player/stage.ts';
import { matrixScenarios } from '../scenarios/matrix.ts';
import MatrixStage from './MatrixStage.svelte';

export default {
  title: 'Which NAT types connect',
  extraHeight: 170,
  stage: MatrixStage,
  scenarios: matrixScenarios,
} satisfies FigureSpec;
