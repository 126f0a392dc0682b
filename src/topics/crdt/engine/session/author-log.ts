import * as v from 'valibot';
import { nonNegativeInteger } from '#core/action.ts';
import type { EditAction } from './editing.ts';
import { coalesceEdits } from './input.ts';
import { getReplica, getReplicaIndex } from './references.ts';
import {
  type OperationRef,
  type SessionAction,
  type SessionState,
  sessionActions,
} from './types.ts';

/**
 * One action of an author in a session that spans tabs or devices. Each author edits on one peer,
 * so that author's entries are totally ordered. Every peer applies an entry to the version in
 * `seen`, however late it arrives, and merges it like any concurrent edit.
 */
export interface LogEntry {
  readonly action: Extract<SessionAction, { type: 'edit' | 'undo' | 'redo' | 'online' }>;
  /** Version vector of the author’s replica before the action, indexed by author. */
  readonly seen: readonly number[];
  /** Lamport time of the entry. */
  readonly time: number;
}

/** All actions of one author. Only the last entry can still be extended, while a word is typed. */
export interface AuthorLog {
  /** Revision: the number of changes so far, by which a peer detects a missed one. */
  readonly keys: number;
  readonly entries: readonly LogEntry[];
}

export const entrySchema = v.strictObject({
  action: v.custom<LogEntry['action']>(
    (action) =>
      v.is(sessionActions, action) && ['edit', 'undo', 'redo', 'online'].includes(action.type),
  ),
  seen: v.array(nonNegativeInteger),
  time: nonNegativeInteger,
});

const getVersionVector = (state: SessionState, author: number): readonly number[] => {
  const { versionVector } = getReplica(state, 0, author);
  return state.config.authors.map((_, other) => versionVector[getReplicaIndex(state, other)]!);
};

/**
 * Returns the author’s log with one more action; `state` must reflect all `logs`. With `coalesce`,
 * the last entry is extended if possible.
 */
export function appendEntry(
  state: SessionState,
  logs: readonly AuthorLog[],
  action: LogEntry['action'],
  coalesce: boolean,
): AuthorLog {
  const { keys, entries } = logs[action.author]!;
  const last = entries.at(-1);
  const extended = coalesce && last && extendEntry(state, logs, last, action);
  if (extended)
    return { keys: keys + 1, entries: [...entries.slice(0, -1), { ...last, action: extended }] };
  const time = 1 + Math.max(0, ...logs.flatMap((log) => log.entries.map((e) => e.time)));
  return {
    keys: keys + 1,
    entries: [...entries, { action, seen: getVersionVector(state, action.author), time }],
  };
}

/**
 * Coalesces an edit into the last entry, as though both had been made at that entry's version.
 * Returns `null` if another author has typed after a part of the entry, or if a deletion was
 * selected in a newer version.
 */
function extendEntry(
  state: SessionState,
  logs: readonly AuthorLog[],
  { action: first, seen }: LogEntry,
  next: LogEntry['action'],
): EditAction | null {
  if (first.type !== 'edit' || next.type !== 'edit') return null;
  const { author } = next;
  const isPart = ([refAuthor, count]: OperationRef) =>
    refAuthor === author && count > seen[author]!;
  const isReferenced = logs.some(({ entries }) =>
    entries.some(({ action, seen: by }) => {
      if (action.type !== 'edit' || action.author === author || by[author]! <= seen[author]!)
        return false;
      const { of, side } = action.at;
      return side === 'before' || (of !== null && isPart(of));
    }),
  );
  const now = getVersionVector(state, author);
  const hasNewRemoteOps = seen.some((count, other) => other !== author && count !== now[other]);
  return isReferenced || (hasNewRemoteOps && next.text === '')
    ? null
    : coalesceEdits(state, first, next);
}

/**
 * Merges the logs into one list of actions, the same on every peer. Deliveries are added so that
 * each entry has its version; the scenario's course delivers the rest after the last one.
 */
export function mergeLogs(
  initial: SessionState,
  logs: readonly AuthorLog[],
): readonly SessionAction[] {
  const authors = logs.map((_, author) => author);
  const remaining = logs.map(({ entries }) => [...entries]);
  const delivered = authors.map((author) => [...getVersionVector(initial, author)]);
  const online = [...initial.online];
  const pairs = authors.flatMap((from) => authors.map((to) => [from, to] as const));
  const actions: SessionAction[] = [];
  const all = remaining
    .flat()
    .toSorted((a, b) => a.time - b.time || a.action.author - b.action.author);
  for (const { action } of all) {
    remaining[action.author]!.shift();
    actions.push(action);
    if (action.type === 'online') online[action.author] = action.online;
    for (const [from, to] of pairs) {
      const connected = online[from] && online[to];
      const written = remaining[from]![0]?.seen[from] ?? Infinity;
      const read = remaining[to]![0]?.seen[from] ?? (connected ? Infinity : 0);
      const count = Math.min(written, read);
      if (from === to || count === Infinity || count <= delivered[to]![from]!) continue;
      delivered[to]![from] = count;
      actions.push({ type: 'deliver', from, to, ...(read < written && { which: [from, read] }) });
    }
  }
  return actions;
}
