import type { InvariantId } from '../invariants.ts';
import { ROLES, SERVER, type StateCodec, TERM_RECORD } from './codec.ts';
import { PackedVoterConfig } from './voter-config.ts';

const { COMMIT, LOG, ROLE, TERM } = SERVER;
const { LEADER_LOG, LEADER_COMMIT } = TERM_RECORD;
const { LEADER } = ROLES;

/** `mayRead` of `../reads.ts`, for a leader. */
function mayRead(codec: StateCodec, state: Int32Array, reader: number): boolean {
  const { broken, servers } = codec.config;
  if (broken === 'read-alone') return true;
  const offset = codec.serverOffset(reader);
  const [term, log, commit] = [
    state[offset + TERM]!,
    state[offset + LOG]!,
    state[offset + COMMIT]!,
  ];
  const committed = commit > 0 ? codec.entryTerms[codec.getEntry(log, commit)] : 0;
  if (committed !== term && broken !== 'read-before-own-entry') return false;
  let reached = 0;
  for (let server = 0; server < servers; server += 1) {
    if (state[codec.serverOffset(server) + TERM]! <= term) reached |= 1 << server;
  }
  return new PackedVoterConfig(codec).read(log).hasQuorum(reached);
}

/**
 * Violation tests on packed states: Election Safety (`one-leader`), Leader Completeness (`doomed`),
 * State Machine Safety (`two-truths`) and stale reads.
 */
export const VIOLATES: Readonly<
  Record<InvariantId, (f: StateCodec, state: Int32Array) => boolean>
> = {
  'one-leader': (codec, state) => {
    const { servers, terms } = codec.config;
    for (let term = 1; term <= terms; term += 1) {
      let winners = 0;
      for (let server = 0; server < servers; server += 1) {
        if (state[codec.termRecordOffset(term, server) + LEADER_LOG] !== 0) winners += 1;
      }
      if (winners > 1) return true;
    }
    return false;
  },

  doomed: (codec, state) => {
    const { servers } = codec.config;
    for (let leader = 0; leader < servers; leader += 1) {
      const offset = codec.serverOffset(leader);
      if (state[offset + ROLE] !== LEADER) continue;
      for (let term = 1; term < state[offset + TERM]!; term += 1) {
        for (let server = 0; server < servers; server += 1) {
          const termRecord = codec.termRecordOffset(term, server);
          const leaderCommit = state[termRecord + LEADER_COMMIT]!;
          const leaderLog = state[termRecord + LEADER_LOG]! >>> 1;
          if (
            codec.getRequests(state[offset + LOG]!, leaderCommit) !==
            codec.getRequests(leaderLog, leaderCommit)
          )
            return true;
        }
      }
    }
    return false;
  },

  'stale-read': (codec, state) => {
    const { servers, terms } = codec.config;
    for (let reader = 0; reader < servers; reader += 1) {
      const offset = codec.serverOffset(reader);
      if (state[offset + ROLE] !== LEADER) continue;
      const answer = codec.getRequests(state[offset + LOG]!, state[offset + COMMIT]!);
      for (let term = 1; term <= terms; term += 1) {
        for (let server = 0; server < servers; server += 1) {
          const termRecord = codec.termRecordOffset(term, server);
          const leaderCommit = state[termRecord + LEADER_COMMIT]!;
          const leaderLog = state[termRecord + LEADER_LOG]! >>> 1;
          if (
            codec.getRequests(answer, leaderCommit) === codec.getRequests(leaderLog, leaderCommit)
          )
            continue;
          if (mayRead(codec, state, reader)) return true;
        }
      }
    }
    return false;
  },

  'two-truths': (codec, state) => {
    const { servers } = codec.config;
    for (let one = 0; one < servers; one += 1) {
      for (let other = 0; other < one; other += 1) {
        const [a, b] = [codec.serverOffset(one), codec.serverOffset(other)];
        const both = Math.min(state[a + COMMIT]!, state[b + COMMIT]!);
        if (codec.getRequests(state[a + LOG]!, both) !== codec.getRequests(state[b + LOG]!, both))
          return true;
      }
    }
    return false;
  },
};
