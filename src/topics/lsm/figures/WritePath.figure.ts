import type { FigureSpec } from '#player/stage.ts';
import { simScenarios } from '../scenarios/sim.ts';
import WriteStage from './WriteStage.svelte';

export default {
  title: 'The write path',
  extraHeight: 30,
  stage: WriteStage,
  scenarios: simScenarios,
} satisfies FigureSpec;
