import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import OverviewStage from './OverviewStage.svelte';

export default {
  title: 'An LSM tree',
  stage: OverviewStage,
  scenarios: simScenarios,
} satisfies FigureSpec;
