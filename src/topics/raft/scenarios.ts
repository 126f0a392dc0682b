import type { AnyScenario } from '../../lab/engine.ts';
import { boardScenarios } from './board-scenarios.ts';
import { clockScenarios } from './clock-scenarios.ts';
import { memberScenarios } from './member-scenarios.ts';
import { cutScenarios, voteScenarios } from './question-scenarios.ts';
import { raftVsPaxosScenarios } from './raft-vs-paxos-scenarios.ts';

export const scenarios: readonly AnyScenario[] = [
  ...boardScenarios,
  ...voteScenarios,
  ...cutScenarios,
  ...memberScenarios,
  ...clockScenarios,
  ...raftVsPaxosScenarios,
];
