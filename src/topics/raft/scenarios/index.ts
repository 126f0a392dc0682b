import type { AnyScenario } from '#core/engine.ts';
import { boardScenarios } from './board.ts';
import { clockScenarios } from './clock.ts';
import { memberScenarios } from './member.ts';
import { cutScenarios, voteScenarios } from './question.ts';
import { raftVsPaxosScenarios } from './raft-vs-paxos.ts';

export const scenarios: readonly AnyScenario[] = [
  ...boardScenarios,
  ...voteScenarios,
  ...cutScenarios,
  ...memberScenarios,
  ...clockScenarios,
  ...raftVsPaxosScenarios,
];
