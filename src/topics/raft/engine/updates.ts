import { type Delivery, NONE, type RaftState, type Server, type TermRecord } from './types.ts';

export function withServer(state: RaftState, server: number, change: Partial<Server>): RaftState {
  return {
    ...state,
    servers: state.servers.with(server, { ...state.servers[server]!, ...change }),
  };
}

export function withTermRecord(
  state: RaftState,
  term: number,
  server: number,
  change: Partial<TermRecord>,
): RaftState {
  const row = state.termRecords[term - 1]!;
  const changed = row.with(server, { ...row[server]!, ...change });
  return { ...state, termRecords: state.termRecords.with(term - 1, changed) };
}

/** `UpdateTerm` of raft.tla: on a newer term, a server becomes a follower and clears its vote. */
export function updateTerm(state: RaftState, server: number, term: number): RaftState {
  if (term <= state.servers[server]!.term) return state;
  return withServer(state, server, { term, role: 'follower', vote: NONE });
}

/**
 * Handles a leader’s message: updates the receiver’s term, and demotes a candidate of that term.
 */
export function followLeader(state: RaftState, { server, term }: Delivery): RaftState {
  const now = updateTerm(state, server, term);
  const { role, term: own } = now.servers[server]!;
  return role === 'candidate' && own === term ? withServer(now, server, { role: 'follower' }) : now;
}
