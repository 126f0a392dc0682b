import { getLastEntry, getLatestConfig, getTermRecord, hasQuorum } from '../derived.ts';
import { raftEngine } from '../engine.ts';
import { formatServer, formatServers, formatTally, joinNames } from '../format.ts';
import { INVARIANTS } from '../invariants.ts';
import type { BrokenRule, Entry, RaftEvent, RaftState } from '../types.ts';
import { type EntryView, getEntryView, listCommittedEntries } from './entries.ts';

type EventOfKind<Kind extends RaftEvent['kind']> = Extract<RaftEvent, { readonly kind: Kind }>;

/** Wording of each rule whose absence can lose a committed entry. */
const MISSING_RULE_TEXTS: Readonly<Partial<Record<BrokenRule, string>>> = {
  'commit-by-counting': 'first save an entry of your own term.',
  'longest-log-wins': 'the later term wins a vote.',
  'stamp-anew': 'an entry keeps its term.',
  'cut-every-time': 'cut a log only where it differs.',
  'forget-vote': 'a vote is on disk before it is given.',
  'change-before-own-entry': 'first save an entry of your own term.',
};

function describeMissingRule(broken: BrokenRule | null): string {
  const rule = broken && MISSING_RULE_TEXTS[broken];
  return rule ? ` Missing rule: ${rule}` : '';
}

/** Invariant: every committed entry stays on a majority and in the log of every later leader. */
function checkDurability(state: RaftState): string | null {
  const { servers, config } = state;
  if (config.members && INVARIANTS['two-truths'](state)) {
    return `Two leaders saved different things.${describeMissingRule(config.broken)}`;
  }
  for (const { entry, term } of listCommittedEntries(state)) {
    const holds = servers.map(({ log }) =>
      log.some((_, i) => getEntryView(log, i + 1, servers.length).id === entry.id),
    );
    const holders = [...holds.keys()].filter((server) => holds[server]);
    const { name } = entry;
    if (holders.length === 0) {
      return `Nobody holds ${name}, which was saved.${describeMissingRule(config.broken)}`;
    }
    const leader = servers.findIndex(
      (server, s) => server.role === 'leader' && server.term > term && !holds[s],
    );
    if (leader >= 0) return `${formatServer(leader)} leads without ${name}, which is saved.`;
    if (holders.length * 2 <= servers.length && !config.members) {
      const have = holders.length > 1 ? 'have' : 'has';
      return `Only ${formatServers(holders)} still ${have} ${name}, which was saved.`;
    }
  }
  return null;
}

function caption(state: RaftState, [event]: readonly RaftEvent[]): string {
  if (!event) return 'Nobody leads yet. Whoever runs out of patience first will stand for term 1.';
  const name = formatServer(event.server);
  switch (event.kind) {
    case 'stand':
      return `${name} has waited long enough for a leader. It stands for term ${event.term}, and asks for votes.`;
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
      return `${name} hears from ${formatServer(event.from)} what is saved.`;
    case 'restart':
      return state.config.broken === 'forget-vote'
        ? `${name} restarts, and no longer knows for whom it voted.`
        : `${name} restarts. Its term, its vote and its log were on its disk.`;
  }
}

function describeElection(
  { servers, config }: RaftState,
  { server, term }: EventOfKind<'lead'>,
): string {
  const stamps = config.broken === 'stamp-anew' && servers[server]!.log.length > 0;
  return `${formatServer(server)} leads term ${term}${stamps ? ', and puts that term on the entries that it has' : ''}.`;
}

function describeVote(state: RaftState, { server, from, term }: EventOfKind<'vote'>): string {
  const { votes } = getTermRecord(state, term, from);
  const voterConfig = getLatestConfig(state, state.servers[from]!.log);
  const enough = hasQuorum(votes, voterConfig) ? ': enough to lead' : '';
  return `${formatServer(server)} votes for ${formatServer(from)}. That makes ${formatTally(votes, voterConfig)}${enough}.`;
}

function describeRefusal(state: RaftState, { server, from, term }: EventOfKind<'refuse'>): string {
  const [own, theirs] = [
    getLastEntry(state.servers[server]!.log),
    getTermRecord(state, term, from).voteRequest!,
  ];
  const newer = own.term > theirs.term ? 'newest entry is of a later term' : 'log is longer';
  const reason =
    theirs.index === 0
      ? 'it has an entry, and the other had none when it asked'
      : `its own ${newer}`;
  return `${formatServer(server)} does not vote for ${formatServer(from)}: ${reason}.`;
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
      ? `${name} writes ${entry.name}. From now on the old members and the new ones both have to agree.`
      : `${name} writes ${entry.name}, and goes by it at once.`;
  }
  return entry.text
    ? `A client sends ${entry.text} to ${name}, which writes it into its log.`
    : `${name} begins with an entry that holds nothing but its term, ${term}.`;
}

function describeAppend({ servers }: RaftState, event: EventOfKind<'append'>): string {
  const { server, from, upTo, kept, cut, apart } = event;
  const [name, leader] = [formatServer(server), formatServer(from)];
  if (apart) return `${name} takes nothing from ${leader}: their logs differ before that.`;
  if (upTo === 0) return `${name} hears that ${leader} leads.`;
  const { log } = servers[server]!;
  const toViews = (entries: readonly Entry[]) =>
    entries.map((_, i) => getEntryView(entries, i + 1, servers.length));
  const current = toViews(log);
  const names = (entries: readonly EntryView[]) => joinNames(entries.map(({ name }) => name));
  const dropped = toViews([...log.slice(0, kept), ...cut]).filter(
    ({ id }) => !current.some((each) => each.id === id),
  );
  if (kept < upTo) {
    const drops = dropped.length > 0 ? `, and drops ${names(dropped)}` : '';
    return `${name} takes ${names(current.slice(kept, upTo))} from ${leader}${drops}.`;
  }
  const rest = dropped.length > 0 ? ` It drops ${names(dropped)}.` : '';
  const keeps = upTo < log.length ? ` It keeps ${names(current.slice(upTo))}.` : rest;
  return `${leader} sends ${names(current.slice(0, upTo))} to ${name}, which has that already.${keeps}`;
}

function describeCommit(
  { servers }: RaftState,
  { server, after, upTo }: EventOfKind<'commit'>,
): string {
  const { log, term } = servers[server]!;
  const entries = log.map((_, i) => getEntryView(log, i + 1, servers.length)).slice(after, upTo);
  const nonEmpty = entries.filter(({ text }) => text);
  const name = formatServer(server);
  if (nonEmpty.length === 0) return `A majority holds the first entry of ${name}.`;
  const [are, them] = nonEmpty.length > 1 ? ['are', 'them'] : ['is', 'it'];
  const verb = nonEmpty.some(({ tone }) => tone !== 'empty') ? 'tells the client' : 'knows now';
  const names = joinNames(nonEmpty.map((entry) => entry.name));
  const ruleNote = log[upTo - 1]!.term < term ? ' Real Raft would wait.' : '';
  return `${name} ${verb} that ${names} ${are} saved, since a majority holds ${them}.${ruleNote}`;
}

/** `raftEngine` with captions that name entries by their letters in the figures. */
export const boardEngine = {
  ...raftEngine,
  caption,
  invariants: { 'one-leader': INVARIANTS['one-leader'], kept: checkDurability },
};
