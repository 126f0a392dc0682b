import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import LookupStage from './LookupStage.svelte';

export default {
  title: 'The read path',
  stage: LookupStage,
  scenarios: simScenarios,
} satisfies FigureSpec;
