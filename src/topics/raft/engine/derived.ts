import {
  type BrokenRule,
  type Delivery,
  type Entry,
  type LastEntry,
  NONE,
  type RaftState,
  type TermRecord,
} from './types.ts';

/** Delivery of an AppendEntries message with the indexes `after + 1` to `upTo`. */
interface AppendDelivery extends Delivery {
  readonly after: number;
  readonly upTo: number;
}

export function getTermRecord(state: RaftState, term: number, server: number): TermRecord {
  return state.termRecords[term - 1]![server]!;
}

/** Returns the sender’s record for the term of a message. */
export function getSenderRecord(state: RaftState, { term, from }: Delivery): TermRecord {
  return getTermRecord(state, term, from);
}

export function getLastEntry(log: readonly Entry[]): LastEntry {
  return { term: log.at(-1)?.term ?? 0, index: log.length };
}

/** Section 5.4.1: the later term wins, then the longer log. */
export function isUpToDate(theirs: LastEntry, own: LastEntry, broken: BrokenRule | null): boolean {
  if (broken === 'vote-for-any-log') return true;
  if (broken === 'longest-log-wins' || theirs.term === own.term) return theirs.index >= own.index;
  return theirs.term > own.term;
}

/** Whether the receiver of a RequestVote would grant its vote. */
export function wouldVote(state: RaftState, delivery: Delivery): boolean {
  const { term, vote, log } = state.servers[delivery.server]!;
  const canVote = delivery.term > term || vote === NONE;
  const { voteRequest } = getSenderRecord(state, delivery);
  return canVote && isUpToDate(voteRequest!, getLastEntry(log), state.config.broken);
}

/** Counts the servers in a bit set. */
export function countServers(set: number): number {
  let count = 0;
  for (let rest = set; rest !== 0; rest &= rest - 1) count += 1;
  return count;
}

/**
 * Voters as bit sets. `outgoing` is 0 unless the configuration is joint and needs a majority of
 * both.
 */
export interface VoterConfig {
  readonly voters: number;
  readonly outgoing: number;
  /** Log index of the configuration entry; 0 for the initial configuration. */
  readonly index: number;
}

/** Returns the latest configuration in a log, committed or not. */
export function getLatestConfig({ servers }: RaftState, log: readonly Entry[]): VoterConfig {
  let voterConfig: VoterConfig = { voters: 2 ** servers.length - 1, outgoing: 0, index: 0 };
  for (const [i, { members }] of log.entries()) {
    if (!members) continue;
    const outgoing = members.joint ? voterConfig.voters : 0;
    voterConfig = { voters: members.voters, outgoing, index: i + 1 };
  }
  return voterConfig;
}

/** Whether a bit set contains a majority of `voters`; true if there are no voters. */
export const isMajority = (set: number, voters: number): boolean =>
  voters === 0 || countServers(set & voters) * 2 > countServers(voters);

export const hasQuorum = (set: number, { voters, outgoing }: VoterConfig): boolean =>
  isMajority(set, voters) && isMajority(set, outgoing);

export const toBitSet = (servers: readonly number[]): number =>
  servers.reduce((set, server) => set | (1 << server), 0);
/** Lists the servers in a bit set. */
export const listServers = (set: number): readonly number[] =>
  Array.from({ length: 32 - Math.clz32(set) }, (_, s) => s).filter((s) => (set >>> s) & 1);

/** Lists the servers that have acknowledged a leader’s log up to `index`, and the leader itself. */
export function listReplicas(state: RaftState, leader: number, index: number): readonly number[] {
  const { term } = state.servers[leader]!;
  const first = state.config.broken === 'count-earlier-acks' ? 1 : term;
  const confirmed = (server: number) => {
    for (let t = first; t <= term; t += 1) {
      if (getTermRecord(state, t, leader).matchIndex[server]! >= index) return true;
    }
    return false;
  };
  return state.servers.map((_, s) => s).filter((s) => s === leader || confirmed(s));
}

/** Whether two entries hold the same client request, ignoring restamped terms. */
export function isSameRequest(one: Entry | undefined, other: Entry | undefined): boolean {
  const written = (entry: Entry | undefined) => entry?.written ?? entry?.term;
  return one?.writer === other?.writer && written(one) === written(other);
}

/** Whether both logs have an entry of the same term at `index`; true for index 0. */
export function hasSameEntry(
  log: readonly Entry[],
  leaderLog: readonly Entry[],
  index: number,
): boolean {
  return (
    index === 0 || (index <= log.length && log[index - 1]!.term === leaderLog[index - 1]!.term)
  );
}

/** Whether the receiver passes the `prevLogIndex` and `prevLogTerm` check of figure 2. */
export function matchesPrevEntry(state: RaftState, delivery: AppendDelivery): boolean {
  const { log } = state.servers[delivery.server]!;
  if (state.config.broken === 'skip-previous-entry') return delivery.after <= log.length;
  return hasSameEntry(log, getSenderRecord(state, delivery).leaderLog!, delivery.after);
}

/** Returns the receiver’s log after an append, truncated only from the first conflict. */
export function mergeEntries(state: RaftState, delivery: AppendDelivery): readonly Entry[] {
  const { log } = state.servers[delivery.server]!;
  const leaderLog = getSenderRecord(state, delivery).leaderLog!;
  const { after, upTo } = delivery;
  for (let index = after + 1; index <= upTo; index += 1) {
    if (!hasSameEntry(log, leaderLog, index))
      return [...log.slice(0, index - 1), ...leaderLog.slice(index - 1, upTo)];
  }
  const cuts = state.config.broken === 'cut-every-time' && log.length > upTo;
  return cuts ? log.slice(0, upTo) : log;
}

/** Whether a message’s term is older than its receiver’s. */
export function isStaleTerm(state: RaftState, { server, term }: Delivery): boolean {
  return term < state.servers[server]!.term && state.config.broken !== 'accept-older-terms';
}
