import type { FigureSpec } from '#player/stage.ts';
import { manualScenarios } from '../scenarios/manual.ts';
import NetworkStage from './NetworkStage.svelte';

export default {
  title: 'Address translation and STUN',
  extraHeight: 130,
  stage: NetworkStage,
  scenarios: manualScenarios,
} satisfies FigureSpec;
