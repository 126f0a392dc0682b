import type { RaftAction, RaftState } from './types.ts';

/**
 * Whether an action delivers a message that its sender would no longer send, since its term, role
 * or log has changed.
 */
export function isStaleMessage({ servers }: RaftState, action: RaftAction): boolean {
  if (action.type !== 'request-vote' && action.type !== 'append-entries') return false;
  const { term, role, log } = servers[action.from]!;
  if (term !== action.term) return true;
  if (action.type === 'request-vote') return role !== 'candidate';
  return role !== 'leader' || action.upTo !== log.length;
}

/**
 * Yields the actions to test for legality. Appends start at index 1 unless `skip-previous-entry` is
 * set.
 */
export function* listCandidateActions({
  servers,
  termRecords,
  config,
}: RaftState): Generator<RaftAction> {
  for (const [server, { log }] of servers.entries()) {
    yield { type: 'timeout', server };
    yield { type: 'become-leader', server };
    yield { type: 'client-request', server };
    for (let upTo = 1; upTo <= log.length; upTo += 1) {
      yield { type: 'advance-commit', server, upTo };
    }
    for (let members = 1; config.members && members < 2 ** servers.length; members += 1) {
      yield { type: 'change-members', server, members };
    }
    yield { type: 'restart', server };
    for (const [t, row] of termRecords.entries()) {
      for (const [from, { voteRequest, leaderLog, leaderCommit }] of row.entries()) {
        const delivery = { server, term: t + 1, from };
        if (voteRequest) yield { type: 'request-vote', ...delivery };
        for (let upTo = 0; leaderLog && upTo <= leaderLog.length; upTo += 1) {
          const last = config.broken === 'skip-previous-entry' ? upTo : 0;
          for (let after = 0; after <= last; after += 1) {
            yield { type: 'append-entries', ...delivery, after, upTo };
          }
        }
        for (let upTo = 1; upTo <= leaderCommit; upTo += 1)
          yield { type: 'commit-index', ...delivery, upTo };
      }
    }
  }
}
