import * as v from 'valibot';
import { nonNegativeInteger } from '../../../../lab/action.ts';
import type { Edit } from './editing.ts';
import { joined } from './input.ts';
import { copyOf, rankOf } from './places.ts';
import { type Ref, type SessionAction, type SessionState, sessionActions } from './types.ts';

/**
 * A text that is written in several places at once. Each author writes in one of them, so that what
 * one author has done has one order, and everybody repeats it in that order. With each thing done
 * stands what its author had seen: everywhere it is done to just that, however late it is heard of,
 * and merged with the rest as after any time apart.
 */
export interface Entry {
  readonly action: Extract<SessionAction, { type: 'edit' | 'undo' | 'redo' | 'online' }>;
  /** Operations in the author’s copy before it, by author. */
  readonly seen: readonly number[];
  /** Later than all that was known where it was done: a Lamport time. */
  readonly time: number;
}

/** All that one author has done. Only its last entry still grows, as a word does that is typed. */
export interface Feed {
  /** Changes so far: whoever has missed one can tell. */
  readonly keys: number;
  readonly entries: readonly Entry[];
}

export const entrySchema = v.strictObject({
  action: v.custom<Entry['action']>(
    (action) =>
      v.is(sessionActions, action) && ['edit', 'undo', 'redo', 'online'].includes(action.type),
  ),
  seen: v.array(nonNegativeInteger),
  time: nonNegativeInteger,
});

const seenBy = (state: SessionState, author: number): readonly number[] => {
  const { seen } = copyOf(state, 0, author);
  return state.config.authors.map((_, other) => seen[rankOf(state, other)]!);
};

/**
 * An author’s feed with one more thing done, at a state that has all that is known there. What is
 * typed `on` without a pause makes the last entry grow.
 */
export function withNext(
  state: SessionState,
  feeds: readonly Feed[],
  action: Entry['action'],
  on: boolean,
): Feed {
  const { keys, entries } = feeds[action.author]!;
  const last = entries.at(-1);
  const longer = on && last && longerBy(state, feeds, last, action);
  if (longer)
    return { keys: keys + 1, entries: [...entries.slice(0, -1), { ...last, action: longer }] };
  const time = 1 + Math.max(0, ...feeds.flatMap((feed) => feed.entries.map((e) => e.time)));
  return {
    keys: keys + 1,
    entries: [...entries, { action, seen: seenBy(state, action.author), time }],
  };
}

/**
 * Typed on, as though the whole word had been there before anything else was heard: which holds as
 * long as nobody types behind a part of it. What is deleted was chosen among what is seen by now.
 */
function longerBy(
  state: SessionState,
  feeds: readonly Feed[],
  { action: first, seen }: Entry,
  next: Entry['action'],
): Edit | null {
  if (first.type !== 'edit' || next.type !== 'edit') return null;
  const { author } = next;
  const isPart = ([whose, count]: Ref) => whose === author && count > seen[author]!;
  const answered = feeds.some(({ entries }) =>
    entries.some(({ action, seen: by }) => {
      if (action.type !== 'edit' || action.author === author || by[author]! <= seen[author]!)
        return false;
      const { of, side } = action.at;
      return side === 'before' || (of !== null && isPart(of));
    }),
  );
  const now = seenBy(state, author);
  const heard = seen.some((count, other) => other !== author && count !== now[other]);
  return answered || (heard && next.text === '') ? null : joined(state, first, next);
}

/**
 * What all of them have done as one run, the same wherever it is put together. In between, everybody
 * gets what was seen before the next entry, and after the last one what is missing arrives by itself.
 */
export function runOf(begun: SessionState, feeds: readonly Feed[]): readonly SessionAction[] {
  const authors = feeds.map((_, author) => author);
  const left = feeds.map(({ entries }) => [...entries]);
  const has = authors.map((author) => [...seenBy(begun, author)]);
  const online = [...begun.online];
  const pairs = authors.flatMap((from) => authors.map((to) => [from, to] as const));
  const done: SessionAction[] = [];
  const all = left.flat().toSorted((a, b) => a.time - b.time || a.action.author - b.action.author);
  for (const { action } of all) {
    left[action.author]!.shift();
    done.push(action);
    if (action.type === 'online') online[action.author] = action.online;
    for (const [from, to] of pairs) {
      const connected = online[from] && online[to];
      const written = left[from]![0]?.seen[from] ?? Infinity;
      const read = left[to]![0]?.seen[from] ?? (connected ? Infinity : 0);
      const count = Math.min(written, read);
      if (from === to || count === Infinity || count <= has[to]![from]!) continue;
      has[to]![from] = count;
      done.push({ type: 'deliver', from, to, ...(read < written && { which: [from, read] }) });
    }
  }
  return done;
}
