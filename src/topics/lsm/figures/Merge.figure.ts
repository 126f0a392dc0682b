import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import MergeStage from './MergeStage.svelte';

export default {
  title: 'One merge',
  extraHeight: 100,
  stage: MergeStage,
  scenarios: simScenarios,
} satisfies FigureSpec;
