import type { BrokenRule } from '../types.ts';
import type { Entry, EntryId, Log, Node } from './types.ts';

/** The term at an index, or `null` if the log does not reach there, at either end. */
export function termAt({ base, entries }: Log, index: number): number | null {
  if (index === base.index) return base.term;
  return entries[index - base.index - 1]?.term ?? null;
}

export function getLastEntryId({ base, entries }: Log): EntryId {
  const { term, index } = entries.at(-1) ?? base;
  return { term, index };
}

/** Entries from one index to another, both included. */
export const sliceEntries = (
  { base, entries }: Log,
  first: number,
  last: number,
): readonly Entry[] => entries.slice(first - base.index - 1, last - base.index);

export function isUpToDate(theirs: EntryId, own: EntryId, broken: BrokenRule | null): boolean {
  if (broken === 'vote-for-any-log') return true;
  if (broken === 'longest-log-wins') return theirs.index >= own.index;
  return theirs.term > own.term || (theirs.term === own.term && theirs.index >= own.index);
}

/** Writes entries at their indexes, replacing the log from the first of them on. */
export function truncateAndAppend(node: Node, entries: readonly Entry[]): void {
  const [first] = entries;
  if (!first) return;
  const { base } = node.log;
  node.log.entries = [...node.log.entries.slice(0, first.index - base.index - 1), ...entries];
  node.stableIndex = Math.min(node.stableIndex, first.index - 1);
}

export function truncateAfter(node: Node, index: number): void {
  const { base, entries } = node.log;
  node.log.entries = entries.slice(0, index - base.index);
  node.stableIndex = Math.min(node.stableIndex, index);
}

/**
 * Returns the last entry at or before `index` whose term is at most `term`, so that probing skips
 * whole terms.
 */
export function findConflictByTerm(log: Log, index: number, term: number): EntryId {
  for (let at = index; at > 0; at -= 1) {
    const own = termAt(log, at);
    if (own === null || own <= term) return { index: at, term: own ?? 0 };
  }
  return { index: 0, term: 0 };
}
