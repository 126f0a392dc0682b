import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import BreakerControls from './BreakerControls.svelte';
import BreakerStage from './BreakerStage.svelte';

export default {
  title: 'Break a rule',
  extraHeight: 90,
  stage: BreakerStage,
  controls: BreakerControls,
  scenarios: simScenarios,
} satisfies FigureSpec;
