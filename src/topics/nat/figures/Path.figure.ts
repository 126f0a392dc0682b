import type { FigureSpec } from '#player/stage.ts';
import { pathScenarios } from '../scenarios/path.ts';
import PathStage from './PathStage.svelte';

export default {
  title: 'The relay first, then a way of one’s own',
  stage: PathStage,
  scenarios: pathScenarios,
} satisfies FigureSpec;
