import type { FigureSpec } from '#player/stage.ts';
import { randomGameScenarios } from '../scenarios/random-games.ts';
import RandomGamesStage from './RandomGamesStage.svelte';

export default {
  title: 'Paxos, played at random',
  extraHeight: 20,
  stage: RandomGamesStage,
  scenarios: randomGameScenarios,
  hidesPresets: true,
} satisfies FigureSpec;
