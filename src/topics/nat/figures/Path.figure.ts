import type { FigureSpec } from '#player/stage.ts';
import { pathScenarios } from '../scenarios/path.ts';
import PathStage from './PathStage.svelte';

export default {
  title: 'From a relay to a shorter path',
  stage: PathStage,
  scenarios: pathScenarios,
} satisfies FigureSpec;
