import type { AnyScenario } from '../../lab/engine.ts';
import { fastPaxos } from '../../pieces/fast-paxos/piece.ts';
import { gameScenarios } from './game-scenarios.ts';
import { logScenarios } from './log-scenarios.ts';
import { pollScenarios } from './poll-scenarios.ts';
import { proposalScenarios } from './proposal-scenarios.ts';

/** Scenarios of all engines of this topic. */
export const scenarios: readonly AnyScenario[] = [
  ...gameScenarios,
  ...pollScenarios,
  ...proposalScenarios,
  ...logScenarios,
  ...fastPaxos.scenarios,
];
