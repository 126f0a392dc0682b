import { type Condition, createRuleTables } from '../../../lab/rules.ts';
import { serverName } from './names.ts';
import type { RaftEvent, RaftState } from './types.ts';

export type Checks = Iterable<Condition>;

export const { row, rulesOf } = createRuleTables<RaftState, RaftEvent>();

export function isLeader(state: RaftState, server: number, rule: string): Condition {
  const name = serverName(server);
  return {
    holds: state.servers[server]!.role === 'leader',
    rule,
    explainFailure: () => `${name} does not lead.`,
  };
}

/** A log has places, and clients have requests, only so many. */
export function* roomChecks(state: RaftState, server: number): Checks {
  const { places, requests } = state.config;
  yield {
    holds: state.servers[server]!.log.length < places,
    rule: `A log has room for ${places} here.`,
    explainFailure: () => `The log of ${serverName(server)} is full.`,
  };
  yield {
    holds: requestsOf(state) < requests,
    rule: `Clients send ${requests} here.`,
    explainFailure: () => 'They have sent them all.',
  };
}

/** Every entry stands in the book of the leader that wrote it, for good. */
function requestsOf({ candidacies }: RaftState): number {
  const written = candidacies.flatMap((row, t) =>
    row.map(
      ({ book }) => book?.filter(({ term, written }) => (written ?? term) === t + 1).length ?? 0,
    ),
  );
  return written.reduce((sum, count) => sum + count, 0);
}
