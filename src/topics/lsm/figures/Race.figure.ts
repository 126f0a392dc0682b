import type { FigureSpec } from '#player/stage.ts';
import { raceScenarios } from '../scenarios/race.ts';
import RaceStage from './RaceStage.svelte';

export default {
  title: 'Compaction strategies',
  extraHeight: 100,
  stage: RaceStage,
  scenarios: raceScenarios,
} satisfies FigureSpec;
