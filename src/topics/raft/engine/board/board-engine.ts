import {
  getLastEntry,
  getLatestConfig,
  getTermRecord,
  hasQuorum,
  isSameRequest,
} from '../derived.ts';
import { raftEngine } from '../engine.ts';
import { formatServer, formatServers, formatTally, joinNames } from '../format.ts';
import { INVARIANTS } from '../invariants.ts';
import type { BrokenRule, Entry, RaftEvent, RaftState, Server } from '../types.ts';
import { type EntryView, getEntryView } from './entries.ts';

type EventOfKind<Kind extends RaftEvent['kind']> = Extract<RaftEvent, { readonly kind: Kind }>;

/** Wording of each rule whose absence can lose a committed entry. */
const MISSING_RULE_TEXTS: Readonly<Partial<Record<BrokenRule, string>>> = {
  'commit-by-counting': 'commit only entries of the current term.',
  'longest-log-wins': 'compare last terms before log lengths.',
  'stamp-anew': 'an entry keeps its term.',
  'cut-every-time': 'truncate only on a conflict.',
  'forget-vote': 'store the vote on disk.',
  'change-before-own-entry': 'first commit an entry of the current term.',
};

function describeMissingRule(broken: BrokenRule | null): string {
  const rule = broken && MISSING_RULE_TEXTS[broken];
  return rule ? ` Disabled rule: ${rule}` : '';
}

/** Invariant: every committed entry stays on a majority and in the log of every later leader. */
function checkDurability(state: RaftState): string | null {
  const { config } = state;
  if (config.members && INVARIANTS['two-truths'](state)) {
    return `Two leaders have committed different entries at one index.${describeMissingRule(config.broken)}`;
  }
  for (const [t, row] of state.termRecords.entries())
    for (const { leaderLog, leaderCommit } of row)
      for (let index = 1; index <= Math.min(leaderCommit, leaderLog?.length ?? 0); index += 1) {
        const danger = checkCommittedEntry(state, leaderLog!, index, t + 1);
        if (danger) return danger;
      }
  return null;
}

/** Checks the entry that the leader of `term` has committed at `index` of its log. */
function checkCommittedEntry(
  { servers, config }: RaftState,
  leaderLog: readonly Entry[],
  index: number,
  term: number,
): string | null {
  const holds = ({ log }: Server): boolean => isSameRequest(log[index - 1], leaderLog[index - 1]);
  if (servers.every(holds)) return null;
  const holders = servers.flatMap((server, s) => (holds(server) ? s : []));
  const getName = (): string => getEntryView(leaderLog, index, servers.length).text || 'no-op';
  if (holders.length === 0)
    return `The committed entry ${getName()} is lost on every server.${describeMissingRule(config.broken)}`;
  const leader = servers.findIndex(
    (server) => server.role === 'leader' && server.term > term && !holds(server),
  );
  if (leader >= 0)
    return `${formatServer(leader)} is leader without the committed entry ${getName()}.`;
  if (holders.length * 2 > servers.length || config.members) return null;
  const have = holders.length > 1 ? 'have' : 'has';
  return `Only ${formatServers(holders)} still ${have} the committed entry ${getName()}.`;
}

function caption(state: RaftState, [event]: readonly RaftEvent[]): string {
  if (!event)
    return 'There is no leader yet. The first server that times out becomes a candidate for term 1.';
  const name = formatServer(event.server);
  switch (event.kind) {
    case 'stand':
      return `${name} times out, becomes a candidate for term ${event.term}, and sends RequestVote.`;
    case 'vote':
      return describeVote(state, event);
    case 'refuse':
      return describeRefusal(state, event);
    case 'lead':
      return describeElection(state, event);
    case 'write':
      return describeWrite(state, event);
    case 'append':
      return describeAppend(state, event);
    case 'commit':
      return describeCommit(state, event);
    case 'learn':
      return `${name} learns from ${formatServer(event.from)} that index ${event.upTo} is committed.`;
    case 'crash':
      return `${name} crashes. It sends and receives nothing until it restarts.`;
    case 'restart':
      return state.config.broken === 'forget-vote'
        ? `${name} restarts, and has forgotten its vote.`
        : `${name} restarts as a follower. Its term, vote and log were on disk.`;
  }
}

function describeElection(
  { servers, config }: RaftState,
  { server, term }: EventOfKind<'lead'>,
): string {
  const stamps = config.broken === 'stamp-anew' && servers[server]!.log.length > 0;
  return `${formatServer(server)} becomes leader of term ${term}${stamps ? ', and rewrites its entries with that term' : ''}.`;
}

function describeVote(state: RaftState, { server, from, term }: EventOfKind<'vote'>): string {
  const { votes } = getTermRecord(state, term, from);
  const voterConfig = getLatestConfig(state, state.servers[from]!.log);
  const enough = hasQuorum(votes, voterConfig) ? ', a majority' : '';
  return `${formatServer(server)} votes for ${formatServer(from)}, which now has the votes of ${formatTally(votes, voterConfig)}${voterConfig.outgoing ? '' : ' servers'}${enough}.`;
}

function describeRefusal(state: RaftState, { server, from, term }: EventOfKind<'refuse'>): string {
  const [own, theirs] = [
    getLastEntry(state.servers[server]!.log),
    getTermRecord(state, term, from).voteRequest!,
  ];
  const newer = own.term > theirs.term ? 'last entry has a higher term' : 'log is longer';
  const reason =
    theirs.index === 0
      ? `${formatServer(from)} has no entries yet, whereas ${formatServer(server)} has some`
      : `${formatServer(server)}’s own ${newer}`;
  return `${formatServer(server)} does not vote for ${formatServer(from)}, because ${reason}.`;
}

function describeWrite(
  { servers }: RaftState,
  { server, place: index }: EventOfKind<'write'>,
): string {
  const { log, term } = servers[server]!;
  const entry = getEntryView(log, index, servers.length);
  const name = formatServer(server);
  const { members } = log[index - 1]!;
  if (members) {
    return members.joint
      ? `${name} appends ${entry.name}. Commits now need a majority of both the old and the new members.`
      : `${name} appends ${entry.name}. The new membership takes effect on ${name} at once.`;
  }
  return entry.text
    ? `A client sends the write ${entry.text}. Leader ${name} appends it at index ${index}.`
    : `Leader ${name} appends a no-op: an entry of term ${term} without a command.`;
}

function describeAppend(state: RaftState, event: EventOfKind<'append'>): string {
  const { servers } = state;
  const { server, from, upTo, kept, cut, apart } = event;
  const [name, leader] = [formatServer(server), formatServer(from)];
  if (apart)
    return `${name} rejects ${leader}’s entries, because the previous entry does not match.`;
  if (upTo === 0) return `${name} receives a heartbeat from leader ${leader}.`;
  const { log } = servers[server]!;
  const toViews = (entries: readonly Entry[]) =>
    entries.map((_, i) => getEntryView(entries, i + 1, servers.length));
  const current = toViews(log);
  const names = (entries: readonly EntryView[]) => joinNames(entries.map(({ name }) => name));
  const dropped = toViews([...log.slice(0, kept), ...cut]).filter(
    ({ id }, i) => current[i]?.id !== id,
  );
  if (kept < upTo) {
    const truncates = dropped.length > 0 ? ` truncates ${names(dropped)} from its log, and` : '';
    return `${name}${truncates} appends ${names(current.slice(kept, upTo))}, received from leader ${leader}.`;
  }
  // Two leaders of one term write different entries that a follower cannot tell apart.
  const sent = toViews(getTermRecord(state, servers[server]!.term, from).leaderLog ?? [])[upTo - 1];
  const own = current[upTo - 1]!;
  if (sent && sent.term === own.term && sent.id !== own.id)
    return `${name} confirms ${leader}’s ${sent.name} but keeps ${own.name}, because both have the same index and term.`;
  const rest = dropped.length > 0 ? ` ${name} truncates ${names(dropped)}.` : '';
  const keeps = upTo < log.length ? ` ${name} keeps ${names(current.slice(upTo))}.` : rest;
  return `${leader} sends ${names(current.slice(0, upTo))} to ${name}, which already has a copy.${keeps}`;
}

function describeCommit(
  { servers }: RaftState,
  { server, after, upTo }: EventOfKind<'commit'>,
): string {
  const { log, term } = servers[server]!;
  const entries = log.map((_, i) => getEntryView(log, i + 1, servers.length)).slice(after, upTo);
  const nonEmpty = entries.filter(({ text }) => text);
  const name = formatServer(server);
  if (nonEmpty.length === 0) return `A majority stores ${name}’s no-op, so ${name} commits it.`;
  const reply = nonEmpty.some(({ tone }) => tone !== 'empty')
    ? ' and reports success to the client'
    : '';
  const names = joinNames(nonEmpty.map((entry) => entry.name));
  const ruleNote = log[upTo - 1]!.term < term ? ' That breaks the commit rule.' : '';
  return `A majority stores index ${upTo}, so ${name} commits ${names}${reply}.${ruleNote}`;
}

/** `raftEngine` with captions that name entries by their letters in the figures. */
export const boardEngine = {
  ...raftEngine,
  caption,
  invariants: { 'one-leader': INVARIANTS['one-leader'], kept: checkDurability },
};
