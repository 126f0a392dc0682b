import type { FigureSpec } from '#player/stage.ts';
import { stopScenarios } from '../scenarios/stop.ts';
import StopsStage from './StopsStage.svelte';

export default {
  title: 'Two stops',
  extraHeight: 40,
  stage: StopsStage,
  scenarios: stopScenarios,
} satisfies FigureSpec;
