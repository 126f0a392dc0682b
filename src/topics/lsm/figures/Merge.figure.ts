import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import MergeStage from './MergeStage.svelte';

export default {
  title: 'Inside a compaction',
  extraHeight: 30,
  stage: MergeStage,
  scenarios: simScenarios,
} satisfies FigureSpec;
