import { getLastEntryId, termAt, truncateAndAppend } from './log.ts';
import { applyConfChange, isJoint, newProgress } from './members.ts';
import {
  becomeReplicate,
  becomeSnapshot,
  isInflightFull,
  isPaused,
  recordSentEntries,
} from './progress.ts';
import { committedIndex } from './quorum.ts';
import type {
  ConfChange,
  ConfState,
  Entry,
  Message,
  MessageType,
  Node,
  Options,
  Progress,
  Snapshot,
} from './types.ts';

/** Node ID for “no leader” and “no vote”. */
export const NONE = 0;
export const ELECTION_TICKS = 3;
/** Maximum of etcd’s randomized election timeout. Scripts set their own where it matters. */
const MAX_ELECTION_TICKS = 2 * ELECTION_TICKS - 1;

const MESSAGE_DEFAULTS: Omit<Message, 'type'> = {
  from: NONE,
  to: NONE,
  term: 0,
  logTerm: 0,
  index: 0,
  commit: 0,
  entries: [],
  reject: false,
  rejectHint: 0,
  snapshot: null,
  transfer: false,
};

export const createMessage = (type: MessageType, content: Partial<Message> = {}): Message => ({
  ...MESSAGE_DEFAULTS,
  ...content,
  type,
});

/** A node that begins from a snapshot, which may be an empty one. */
export function newNode(id: number, options: Options, from: Snapshot): Node {
  const { term, index, members } = from;
  const log = { base: { term, index }, entries: [] };
  const node: Node = {
    id,
    options,
    term: 0,
    vote: NONE,
    lead: NONE,
    role: 'StateFollower',
    log,
    commit: index,
    applied: index,
    stableIndex: index,
    storage: { ...log },
    members,
    progress: initProgress(members, index),
    votes: {},
    electionElapsed: 0,
    heartbeatElapsed: 0,
    electionTimeout: MAX_ELECTION_TICKS,
    leadTransferee: NONE,
    pendingConfIndex: 0,
    snapshot: null,
    appliedSnapshot: from,
    msgs: [],
    msgsAfterAppend: [],
    previousState: { lead: NONE, role: 'StateFollower', term: 0, vote: NONE, commit: index },
  };
  reset(node, 0);
  return node;
}

export function initProgress(members: ConfState, lastIndex: number): Record<number, Progress> {
  const { voters, outgoing, learners } = members;
  return Object.fromEntries([
    ...[...voters, ...outgoing].map((id) => [id, newProgress(lastIndex, false)]),
    ...learners.map((id) => [id, newProgress(lastIndex, true)]),
  ]);
}

export const listPeers = (node: Node): readonly number[] =>
  Object.keys(node.progress)
    .map(Number)
    .filter((id) => id !== node.id);

/** Queues a message. Append and vote responses wait until the state behind them is persisted. */
export function send(node: Node, type: MessageType, content: Partial<Message>): void {
  const term = type === 'MsgProp' ? 0 : node.term;
  const sent = createMessage(type, { from: node.id, term, ...content });
  const waits = type === 'MsgAppResp' || type === 'MsgVoteResp' || type === 'MsgPreVoteResp';
  (waits ? node.msgsAfterAppend : node.msgs).push(sent);
}

function reset(node: Node, term: number): void {
  if (node.term !== term) Object.assign(node, { term, vote: NONE });
  Object.assign(node, { lead: NONE, electionElapsed: 0, heartbeatElapsed: 0, votes: {} });
  Object.assign(node, {
    electionTimeout: MAX_ELECTION_TICKS,
    leadTransferee: NONE,
    pendingConfIndex: 0,
  });
  const { index } = getLastEntryId(node.log);
  for (const [key, { learner }] of Object.entries(node.progress)) {
    const id = Number(key);
    const match = id === node.id ? index : 0;
    node.progress[id] = { ...newProgress(index + 1, learner), match, active: false };
  }
}

export function becomeFollower(node: Node, term: number, lead: number): void {
  reset(node, term);
  Object.assign(node, { lead, role: 'StateFollower' });
}

export function becomeCandidate(node: Node): void {
  reset(node, node.term + 1);
  Object.assign(node, { vote: node.id, role: 'StateCandidate' });
}

/** Starts a PreVote round, without incrementing the term. */
export function becomePreCandidate(node: Node): void {
  Object.assign(node, { votes: {}, lead: NONE, role: 'StatePreCandidate' });
}

/**
 * Makes the node leader and appends an empty entry, since only entries of its own term commit
 * directly.
 */
export function becomeLeader(node: Node): void {
  reset(node, node.term);
  Object.assign(node, { lead: node.id, role: 'StateLeader' });
  const own = node.progress[node.id]!;
  becomeReplicate(own);
  own.active = true;
  node.pendingConfIndex = getLastEntryId(node.log).index;
  appendEntries(node, [{ type: 'EntryNormal', data: '', change: null }]);
}

/**
 * Appends to the leader’s log. The leader acknowledges the entries to itself once they are
 * persisted.
 */
export function appendEntries(node: Node, entries: readonly Omit<Entry, 'term' | 'index'>[]): void {
  const { index } = getLastEntryId(node.log);
  const { term } = node;
  truncateAndAppend(
    node,
    entries.map((entry, i) => ({ ...entry, term, index: index + 1 + i })),
  );
  send(node, 'MsgAppResp', { to: node.id, index: index + entries.length });
}

/**
 * Sends missing entries, or with `sendIfEmpty` at least the commit index. Returns whether it sent a
 * message.
 */
export function sendAppend(node: Node, to: number, sendIfEmpty: boolean): boolean {
  const peer = node.progress[to]!;
  if (isPaused(peer)) return false;
  const index = peer.next - 1;
  const logTerm = termAt(node.log, index);
  if (logTerm === null) return sendSnapshot(node, to);
  const full = peer.state === 'StateReplicate' && isInflightFull(peer, node.options);
  const entries = full ? [] : node.log.entries.slice(index - node.log.base.index);
  if (entries.length === 0 && !sendIfEmpty) return false;
  send(node, 'MsgApp', { to, index, logTerm, entries, commit: node.commit });
  recordSentEntries(peer, entries.length, node.options);
  peer.sentCommit = node.commit;
  return true;
}

/** Sends a snapshot to a follower whose missing entries are compacted. */
function sendSnapshot(node: Node, to: number): boolean {
  const peer = node.progress[to]!;
  if (!peer.active) return false;
  const snapshot = node.snapshot ?? node.appliedSnapshot;
  becomeSnapshot(peer, snapshot.index);
  send(node, 'MsgSnap', { to, snapshot });
  return true;
}

export function broadcastAppend(node: Node): void {
  for (const id of listPeers(node)) sendAppend(node, id, true);
}

/** Commits what a majority has confirmed, if it is of the leader's own term. */
export function advanceCommit(node: Node): boolean {
  const { voters, outgoing } = node.members;
  const getMatchIndex = (id: number) => node.progress[id]?.match;
  const index = Math.min(
    committedIndex(voters, getMatchIndex),
    committedIndex(outgoing, getMatchIndex),
  );
  const ownTerm = termAt(node.log, index) === node.term;
  if (index <= node.commit || !(ownTerm || node.options.broken === 'commit-by-counting'))
    return false;
  node.commit = index;
  return true;
}

/** Switches the configuration. etcd does so when the entry is applied, not when it is appended. */
export function applyChange(node: Node, change: ConfChange): void {
  Object.assign(node, applyConfChange(node, change, getLastEntryId(node.log).index));
  const own = node.progress[node.id];
  if (node.role !== 'StateLeader') return;
  if (!own || own.learner) {
    if (node.options.stepDownOnRemoval) becomeFollower(node, node.term, NONE);
    return;
  }
  if (advanceCommit(node)) broadcastAppend(node);
  else for (const id of listPeers(node)) sendAppend(node, id, false);
  const { voters, outgoing } = node.members;
  if (![...voters, ...outgoing].includes(node.leadTransferee)) node.leadTransferee = NONE;
}

/**
 * Whether the leader may append this configuration change now. If not, `propose` appends an empty
 * entry instead.
 */
export function mayChangeMembers(node: Node, { changes }: ConfChange): boolean {
  if (node.options.disableConfChangeValidation) return true;
  return node.pendingConfIndex <= node.applied && isJoint(node.members) === (changes.length === 0);
}
