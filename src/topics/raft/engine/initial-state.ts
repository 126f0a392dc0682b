import { NONE, type RaftConfig, type RaftState } from './types.ts';

/** Creates the initial state: followers in term 0 with empty logs. */
export function createRaftState(config: RaftConfig): RaftState {
  const repeat = <T>(count: number, value: T): readonly T[] =>
    Array.from({ length: count }, () => value);
  const emptyRecord = {
    voteRequest: null,
    votes: 0,
    leaderLog: null,
    leaderCommit: 0,
    matchIndex: repeat(config.servers, 0),
  };
  return {
    config,
    servers: repeat(config.servers, { term: 0, role: 'follower', vote: NONE, log: [], commit: 0 }),
    termRecords: repeat(config.terms, repeat(config.servers, emptyRecord)),
  };
}
