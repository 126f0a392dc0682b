import type { FigureSpec } from '../../../player/stage.ts';
import { scenarios } from '../scenarios.ts';
import MergeStage from './MergeStage.svelte';

export default {
  title: 'One merge',
  panelHeight: 137,
  stage: MergeStage,
  scenarios,
} satisfies FigureSpec;
