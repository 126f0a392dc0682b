import type { RefusedMove } from '#paste/games/game.ts';
import { getLastEntry, getSenderRecord, toBitSet, wouldVote } from '../../engine/derived.ts';
import { describeLogEnd, formatServer } from '../../engine/format.ts';
import { rules } from '../../engine/rules.ts';
import type { RaftAction, RaftState } from '../../engine/types.ts';
import { withServer } from '../../engine/updates.ts';
import type { Move } from './moves.ts';

function toDeliveries(
  state: RaftState,
  move: Move,
  from: number,
  peers: readonly number[],
): readonly RaftAction[] {
  const { verb, after = 0 } = move;
  const isElection = verb !== 'copy' && verb !== 'announce';
  const latestTerm =
    state.termRecords.findLastIndex((row) => row[from]![isElection ? 'voteRequest' : 'leaderLog']) +
    1;
  const term = move.term ?? (latestTerm || state.servers[from]!.term || 1);
  const { leaderLog, leaderCommit, voteRequest } = state.termRecords[term - 1]![from]!;
  // A candidate has its own vote already, and a leader its own entries.
  const includesSelf = verb !== 'refuse' && (isElection ? voteRequest : leaderLog) !== null;
  return peers
    .filter((server) => server !== from || !includesSelf)
    .map((server) => {
      const delivery = { server, term, from };
      if (isElection) return { type: 'request-vote', ...delivery };
      return verb === 'copy'
        ? { type: 'append-entries', ...delivery, after, upTo: move.upTo ?? leaderLog?.length ?? 0 }
        : { type: 'commit-index', ...delivery, upTo: move.upTo ?? (leaderCommit || 1) };
    });
}

/** Converts the move of one actor. A timeout repeats until it reaches the term that the move names. */
export function toActions(
  state: RaftState,
  move: Move,
  server: number,
  peers: readonly number[],
): readonly RaftAction[] {
  const { term, log } = state.servers[server]!;
  switch (move.verb) {
    case 'timeout':
      return Array.from({ length: Math.max(1, (move.term ?? 0) - term) }, () => ({
        type: 'timeout',
        server,
      }));
    case 'lead':
      return [{ type: 'become-leader', server }];
    case 'write':
      return [{ type: 'client-request', server, ...(move.name && { name: move.name }) }];
    case 'commit':
      return [{ type: 'advance-commit', server, upTo: move.upTo ?? (log.length || 1) }];
    case 'change':
      return [{ type: 'change-members', server, members: toBitSet([...new Set(peers)]) }];
    case 'crash':
    case 'restart':
      return [{ type: move.verb, server }];
    default:
      return toDeliveries(state, move, server, peers);
  }
}

/** Tests whether Raft allows an action that the engine rejects only because it has no effect. */
export function isNoOp(
  state: RaftState,
  action: RaftAction,
  { verb }: Pick<Move, 'verb'>,
): boolean {
  if (state.servers[action.server]!.isCrashed && verb !== 'restart')
    return (
      verb === 'crash' ||
      isNoOp(withServer(state, action.server, { isCrashed: false }), action, { verb })
    );
  const refusal = rules.getRefusal(state, action);
  if (!refusal) return false;
  if (action.type !== 'request-vote') return refusal.rule.includes('changes nothing');
  const { voteRequest, votes } = getSenderRecord(state, action);
  return verb === 'vote' ? (votes & (1 << action.server)) !== 0 : voteRequest !== null;
}

/** Checks an action against the rules, and against the term and the reply that the text states. */
export function findRefusal(
  state: RaftState,
  action: RaftAction,
  move: Move,
): Omit<RefusedMove, 'line' | 'move'> | null {
  const name = formatServer(action.server);
  const refusal = rules.getRefusal(state, action);
  if (refusal)
    return {
      title: state.servers[action.server]!.isCrashed ? `${name} cannot act` : refusal.title,
      rule: refusal.rule,
      reasons: refusal.reasons.map(({ text }) => text),
    };
  const { term, log } = state.servers[action.server]!;
  if (!('from' in action) && move.term !== undefined) {
    if (action.type === 'timeout' ? move.term > term : move.term === term) return null;
    return {
      title: `${name} cannot do that in term ${move.term}`,
      rule: 'A server acts in its current term, and starts an election only for a later term.',
      reasons: [`It is in term ${term}.`],
    };
  }
  if (action.type !== 'request-vote' || move.verb === 'request') return null;
  const isGranted = wouldVote(state, action);
  if (isGranted === (move.verb === 'vote')) return null;
  const candidate = formatServer(action.from);
  return {
    title: `${name} ${isGranted ? 'has no reason to refuse' : 'does not vote for'} ${candidate}`,
    rule: `Vote ${isGranted ? '' : 'only '}for a log that is at least as up to date as your own.`,
    reasons: [
      `The log of ${name} ${describeLogEnd(getLastEntry(log))}. That of ${candidate} ${describeLogEnd(getSenderRecord(state, action).voteRequest!)}.`,
    ],
  };
}
