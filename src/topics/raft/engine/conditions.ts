import { type Condition, createRuleTables } from '#core/rules.ts';
import { formatServer } from './format.ts';
import type { RaftEvent, RaftState } from './types.ts';

export type Conditions = Iterable<Condition>;

export const { row, rulesOf } = createRuleTables<RaftState, RaftEvent>();

export function requireLeader(state: RaftState, server: number, rule: string): Condition {
  const name = formatServer(server);
  return {
    holds: state.servers[server]!.role === 'leader',
    rule,
    explainFailure: () => `${name} is not a leader.`,
  };
}

/** Conditions that the model’s bounds on log length and client requests allow another entry. */
export function* requireCapacity(state: RaftState, server: number): Conditions {
  const { places, requests } = state.config;
  yield {
    holds: state.servers[server]!.log.length < places,
    rule: `The maximum log length is ${places} in this model.`,
    explainFailure: () => `The log of ${formatServer(server)} is full.`,
  };
  yield {
    holds: countRequests(state) < requests,
    rule: `The maximum number of client requests is ${requests} in this model.`,
    explainFailure: () => 'All requests have been sent.',
  };
}

/** Counts client requests so far. Every entry stays in the `leaderLog` of its writer. */
export function countRequests({ termRecords }: RaftState): number {
  const written = termRecords.flatMap((row, t) =>
    row.map(
      ({ leaderLog }) =>
        leaderLog?.filter(({ term, written }) => (written ?? term) === t + 1).length ?? 0,
    ),
  );
  return written.reduce((sum, count) => sum + count, 0);
}
