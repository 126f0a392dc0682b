import type { FigureSpec } from '#player/stage.ts';
import { raceScenario } from '../scenarios/race.ts';
import RaceStage from './RaceStage.svelte';

export default {
  title: 'Paxos on four networks',
  panelHeight: 0,
  stage: RaceStage,
  scenarios: [raceScenario],
} satisfies FigureSpec;
