import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import BreakerControls from './BreakerControls.svelte';
import WriteStage from './WriteStage.svelte';

export default {
  title: 'Break a rule',
  extraHeight: 130,
  stage: WriteStage,
  controls: BreakerControls,
  scenarios: simScenarios,
} satisfies FigureSpec;
