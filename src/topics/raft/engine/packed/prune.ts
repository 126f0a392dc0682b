import { ROLES, SERVER, type StateCodec, TERM_RECORD } from './codec.ts';

const { ROLE, TERM, VOTE } = SERVER;
const { MATCH_INDEX, VOTE_REQUEST, LEADER_LOG, LEADER_COMMIT, VOTES } = TERM_RECORD;
const { CANDIDATE, LEADER } = ROLES;

/**
 * Creates a function that clears dead messages in place: votes for a finished candidacy,
 * acknowledgements to a former leader, and vote requests of a term that all other servers have
 * left. Behaviour is preserved with far fewer states. Without `staleMessages`, the messages of
 * former candidates and leaders are cleared too.
 */
export function createPruner(codec: StateCodec, staleMessages = true): (state: Int32Array) => void {
  const { servers, terms, broken } = codec.config;
  const keepsAcks = broken === 'count-earlier-acks';
  const keepsVoteRequests = broken === 'accept-older-terms';
  return (state) => {
    for (let term = 1; term <= terms; term += 1) {
      for (let server = 0; server < servers; server += 1) {
        const termRecord = codec.termRecordOffset(term, server);
        const offset = codec.serverOffset(server);
        const role = state[offset + TERM] === term ? state[offset + ROLE] : -1;
        if (role !== CANDIDATE) state[termRecord + VOTES] = 0;
        if (role !== LEADER && !keepsAcks) state[termRecord + MATCH_INDEX] = 0;
        const isOver = !staleMessages && role !== CANDIDATE;
        if (isOver || (!keepsVoteRequests && !hasReceiver(state, term, server)))
          state[termRecord + VOTE_REQUEST] = 0;
        if (!staleMessages && role !== LEADER && state[termRecord + LEADER_LOG] !== 0)
          compactLeaderLog(state, term, server);
      }
      if (!staleMessages && isDecided(state, term)) clearVotes(state, term);
    }
  };

  function hasReceiver(state: Int32Array, term: number, from: number): boolean {
    for (let server = 0; server < servers; server += 1) {
      if (server !== from && state[codec.serverOffset(server) + TERM]! <= term) return true;
    }
    return false;
  }

  /** Reduces a former leader’s log to its committed prefix and the number of entries it wrote. */
  function compactLeaderLog(state: Int32Array, term: number, server: number): void {
    const termRecord = codec.termRecordOffset(term, server);
    const leaderLog = state[termRecord + LEADER_LOG]! >>> 1;
    let length = state[termRecord + LEADER_COMMIT]!;
    let kept = codec.getPrefix(leaderLog, length);
    for (let index = length + 1; index <= codec.getLogLength(leaderLog); index += 1) {
      if (codec.getOriginalTerm(codec.getEntry(leaderLog, index)) !== term) continue;
      kept |= codec.encodeEntry({ term, writer: server }) << (length * codec.entryBits);
      length += 1;
    }
    state[termRecord + LEADER_LOG] = kept * 2 + 1;
  }

  /** Whether a term has no candidate and can never get one. */
  function isDecided(state: Int32Array, term: number): boolean {
    for (let server = 0; server < servers; server += 1) {
      const offset = codec.serverOffset(server);
      if (state[offset + TERM]! < term) return false;
      if (state[offset + TERM] === term && state[offset + ROLE] === CANDIDATE) return false;
    }
    return true;
  }

  function clearVotes(state: Int32Array, term: number): void {
    for (let server = 0; server < servers; server += 1) {
      const offset = codec.serverOffset(server);
      if (state[offset + TERM] === term) state[offset + VOTE] = 0;
    }
  }
}
