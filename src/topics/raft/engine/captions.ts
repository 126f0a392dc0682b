import {
  getLastEntry,
  getLatestConfig,
  getTermRecord,
  hasQuorum,
  listReplicas,
  listServers,
} from './derived.ts';
import {
  describeEntry,
  describeLogEnd,
  formatIndexRange,
  formatServer,
  formatServers,
  formatTally,
} from './format.ts';
import { INVARIANTS, type InvariantId } from './invariants.ts';
import { type MemberSet, NONE, type RaftEvent, type RaftState } from './types.ts';

type EventOfKind<Kind extends RaftEvent['kind']> = Extract<RaftEvent, { readonly kind: Kind }>;

/** Invariants that each kind of event can violate. */
const INVARIANTS_AT_RISK: Readonly<Partial<Record<RaftEvent['kind'], readonly InvariantId[]>>> = {
  lead: ['one-leader', 'doomed'],
  append: ['two-truths'],
  commit: ['two-truths', 'doomed'],
  learn: ['two-truths'],
};

/** One or two plain sentences: what happened and why. */
export function formatCaption(state: RaftState, events: readonly RaftEvent[]): string {
  const [event] = events;
  if (!event)
    return 'There is no leader yet. The first server that times out becomes a candidate for term 1.';
  const violation = (INVARIANTS_AT_RISK[event.kind] ?? [])
    .map((id) => INVARIANTS[id](state))
    .find(Boolean);
  return violation ? `${describeEvent(state, event)} ${violation}` : describeEvent(state, event);
}

function describeEvent(state: RaftState, event: RaftEvent): string {
  const name = formatServer(event.server);
  switch (event.kind) {
    case 'stand':
      return `${name} times out and becomes a candidate for term ${event.term}. ${name} votes for itself and sends RequestVote.`;
    case 'vote':
      return `${name} votes for ${formatServer(event.from)} in term ${event.term}. ${describeTally(state, event)}`;
    case 'refuse':
      return describeRefusal(state, event);
    case 'lead': {
      const { votes } = getTermRecord(state, event.term, event.server);
      const voters = state.servers.map((_, s) => s).filter((s) => (votes >>> s) & 1);
      return `${formatServers(voters)} ${voters.length > 1 ? 'have' : 'has'} voted for ${name}. That is a majority, so ${name} becomes leader of term ${event.term}.`;
    }
    case 'write': {
      const { members } = state.servers[event.server]!.log[event.place - 1]!;
      return members
        ? describeMemberChange(event, members)
        : `A client sends a request to ${name}, which appends it at index ${event.place}.`;
    }
    case 'append':
      return describeAppend(event);
    case 'commit':
      return describeCommit(state, event);
    case 'learn':
      return `${name} learns from ${formatServer(event.from)} that its log is committed up to index ${event.upTo}.`;
    case 'crash':
      return `${name} crashes.`;
    case 'restart':
      return describeRestart(state, event);
  }
}

function describeMemberChange(
  { server, place: index }: EventOfKind<'write'>,
  { voters, joint }: MemberSet,
): string {
  const name = formatServer(server);
  const members = listServers(voters);
  const set = `${formatServers(members)} ${members.length > 1 ? 'are the members' : 'is the only member'}`;
  return joint
    ? `${name} appends a joint configuration at index ${index}: ${set}. A majority of the old members must still agree.`
    : `${name} appends a membership change at index ${index}, which takes effect at once: ${set}.`;
}

function describeTally(state: RaftState, { from, term }: EventOfKind<'vote'>): string {
  const name = formatServer(from);
  const { role, term: own, log } = state.servers[from]!;
  if (own !== term || role !== 'candidate') return `${name} needs no more votes for that term.`;
  const { votes } = getTermRecord(state, term, from);
  const voterConfig = getLatestConfig(state, log);
  const enough = hasQuorum(votes, voterConfig) ? 'a majority' : 'not yet a majority';
  return `${name} has the votes of ${formatTally(votes, voterConfig)}, which is ${enough}.`;
}

function describeRefusal(state: RaftState, { server, from, term }: EventOfKind<'refuse'>): string {
  const [name, candidate] = [formatServer(server), formatServer(from)];
  const own = describeLogEnd(getLastEntry(state.servers[server]!.log));
  const theirs = describeLogEnd(getTermRecord(state, term, from).voteRequest!);
  return `${name} adopts term ${term}, but does not vote for ${candidate}: the log of ${name} ${own}, and that of ${candidate} ${theirs}.`;
}

function describeAppend(event: EventOfKind<'append'>): string {
  const { server, from, after, upTo, cut, apart } = event;
  const [name, leader] = [formatServer(server), formatServer(from)];
  if (apart)
    return `${name} follows ${leader}, but rejects the entries, because the previous entry does not match.`;
  const took =
    upTo > after
      ? `matches ${leader} at ${formatIndexRange(after + 1, upTo)}`
      : `follows ${leader}`;
  if (cut.length === 0) return `${name} now ${took}.`;
  const [only] = cut.length === 1 ? cut : [];
  const lost = only ? describeEntry(only) : `${cut.length} entries`;
  return `${name} now ${took}. It has truncated ${lost}.`;
}

function describeCommit(state: RaftState, { server, upTo }: EventOfKind<'commit'>): string {
  const name = formatServer(server);
  const { log, term } = state.servers[server]!;
  const holders = listReplicas(state, server, upTo);
  const hold = holders.length > 1 ? 'store' : 'alone stores';
  const held = `${formatServers(holders)} ${hold} index ${upTo}, which is a majority.`;
  const { term: written } = log[upTo - 1]!;
  const commits = `${name} commits it and acknowledges the write`;
  return written === term
    ? `${held} ${commits}.`
    : `${held} ${commits}, although the entry is of term ${written} and ${name} leads term ${term}.`;
}

function describeRestart(state: RaftState, { server }: EventOfKind<'restart'>): string {
  const name = formatServer(server);
  const { term, vote } = state.servers[server]!;
  const { broken } = state.config;
  if (broken === 'forget-vote' && vote === NONE) {
    return `${name} restarts, and has forgotten its vote in term ${term}.`;
  }
  return broken === 'answer-before-disk'
    ? `${name} restarts. Its last entry had not reached the disk, and is lost.`
    : `${name} restarts as a follower. Its term, vote and log were on disk.`;
}
