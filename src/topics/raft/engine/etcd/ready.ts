import { formatEntry, formatMessage, formatSnapshot } from './format.ts';
import { getLastEntryId, sliceEntries } from './log.ts';
import { applyChange, createMessage, ELECTION_TICKS } from './node.ts';
import { step } from './steps.ts';
import type { Entry, Message, Node, SoftHardState } from './types.ts';

/** Pending work of a node: state to persist first, then messages to send and entries to apply. */
interface Ready {
  readonly softStateChanged: boolean;
  readonly hardStateChanged: boolean;
  readonly entries: readonly Entry[];
  readonly committedEntries: readonly Entry[];
  readonly messages: readonly Message[];
  /** Whether the state must be synced to disk before any message is sent. */
  readonly mustSync: boolean;
}

const getSoftHardState = ({ lead, role, term, vote, commit }: Node): SoftHardState => ({
  lead,
  role,
  term,
  vote,
  commit,
});

function createReady(node: Node): Ready {
  const { previousState, log, stableIndex, applied, commit, options, msgs, msgsAfterAppend } = node;
  const committed = node.snapshot ? [] : sliceEntries(log, applied + 1, commit);
  const entries = sliceEntries(log, stableIndex + 1, getLastEntryId(log).index);
  const voted = node.term !== previousState.term || node.vote !== previousState.vote;
  return {
    softStateChanged: node.lead !== previousState.lead || node.role !== previousState.role,
    hardStateChanged: voted || commit !== previousState.commit,
    entries,
    committedEntries: options.oneEntryPerReady ? committed.slice(0, 1) : committed,
    messages: [...msgs, ...msgsAfterAppend.filter(({ to }) => to !== node.id)],
    mustSync: entries.length > 0 || voted,
  };
}

export function hasReady(node: Node): boolean {
  const { softStateChanged, hardStateChanged, entries, committedEntries } = createReady(node);
  const sends = node.msgs.length > 0 || node.msgsAfterAppend.length > 0;
  return (
    softStateChanged ||
    hardStateChanged ||
    sends ||
    entries.length > 0 ||
    committedEntries.length > 0 ||
    !!node.snapshot
  );
}

function formatReady(node: Node, ready: Ready): readonly string[] {
  const { lead, role, term, vote, commit, snapshot } = node;
  const titled = (title: string, lines: readonly string[]) =>
    lines.length > 0 ? [title, ...lines] : [];
  const lines = [
    ...(ready.softStateChanged ? [`Lead:${lead} State:${role}`] : []),
    ...(ready.hardStateChanged
      ? [`HardState Term:${term}${vote ? ` Vote:${vote}` : ''} Commit:${commit}`]
      : []),
    ...titled('Entries:', ready.entries.map(formatEntry)),
    ...(snapshot ? [`Snapshot ${formatSnapshot(snapshot)}`] : []),
    ...titled('CommittedEntries:', ready.committedEntries.map(formatEntry)),
    ...titled('Messages:', ready.messages.flatMap(formatMessage)),
  ];
  return lines.length > 0 ? [`Ready MustSync=${ready.mustSync}:`, ...lines] : ['<empty Ready>'];
}

/**
 * Processes a Ready: persists, applies, then advances the node. Returns the printed lines and
 * outgoing messages.
 */
export function handleReady(node: Node): {
  readonly lines: readonly string[];
  readonly messages: readonly Message[];
} {
  const ready = createReady(node);
  const lines = formatReady(node, ready);
  const { snapshot } = node;
  const own = node.msgsAfterAppend.filter(({ to }) => to === node.id);
  Object.assign(node, { previousState: getSoftHardState(node), msgs: [], msgsAfterAppend: [] });
  node.storage = { ...node.log };
  node.stableIndex = getLastEntryId(node.log).index;
  for (const entry of ready.committedEntries) apply(node, entry);
  for (const selfMessage of own) step(node, selfMessage);
  if (snapshot) {
    node.snapshot = null;
    finishApplying(node, snapshot.index);
  }
  const last = ready.committedEntries.at(-1);
  if (last) finishApplying(node, last.index);
  return { lines, messages: ready.messages };
}

function apply(node: Node, { term, index, change }: Entry): void {
  if (change) applyChange(node, change);
  const members = change ? node.members : node.appliedSnapshot.members;
  node.appliedSnapshot = { term, index, members };
}

/**
 * Advances the applied index. With `autoLeave`, a leader then proposes to leave the joint
 * configuration.
 */
function finishApplying(node: Node, index: number): void {
  node.applied = Math.max(node.applied, index);
  const { members, applied, pendingConfIndex, role } = node;
  if (!members.autoLeave || applied < pendingConfIndex || role !== 'StateLeader') return;
  const change = { changes: [], transition: 'auto' } as const;
  const entry = { type: 'EntryConfChangeV2', data: '', change, term: 0, index: 0 } as const;
  step(node, createMessage('MsgProp', { entries: [entry] }));
}

/** Advances the node’s logical clock by one tick. */
export function tick(node: Node): void {
  node.electionElapsed += 1;
  if (node.role !== 'StateLeader') {
    const own = node.progress[node.id];
    const promotable = own && !own.learner && !node.snapshot;
    if (!promotable || node.electionElapsed < node.electionTimeout) return;
    node.electionElapsed = 0;
    step(node, createMessage('MsgHup'));
    return;
  }
  if (node.electionElapsed >= ELECTION_TICKS) {
    node.electionElapsed = 0;
    if (node.options.checkQuorum) step(node, createMessage('MsgCheckQuorum', { from: node.id }));
    node.leadTransferee = 0;
  }
  if (node.role === 'StateLeader') step(node, createMessage('MsgBeat'));
}
