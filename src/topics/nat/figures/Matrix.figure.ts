import type { FigureSpec } from '../../../player/stage.ts';
import { tableScenarios } from '../table-scenarios.ts';
import MatrixStage from './MatrixStage.svelte';

export default {
  title: 'Who reaches whom',
  panelHeight: 300,
  stage: MatrixStage,
  scenarios: tableScenarios,
} satisfies FigureSpec;
