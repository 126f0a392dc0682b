import type { FigureSpec } from '#player/stage.ts';
import { lessonScenarios } from '../scenarios/lessons.ts';
import { mergeScenarios } from '../scenarios/merge.ts';
import { sessionScenarios } from '../scenarios/session.ts';
import { writingScenarios } from '../scenarios/writing.ts';
import MergeStage from './MergeStage.svelte';

export default {
  title: 'Merging two replicas',
  extraHeight: 30,
  stage: MergeStage,
  scenarios: [...writingScenarios, ...sessionScenarios, ...lessonScenarios, ...mergeScenarios],
  pictureName: 'Replicas',
  loadAlgorithm: () => import('./session/algorithm-source.ts'),
} satisfies FigureSpec;
