import { formatList } from '../../../lab/format.ts';
import { leftOf } from './play.ts';
import { cellWords, rowName } from './row-words.ts';
import { systemOf } from './systems/levels.ts';
import { THEY, toldAs } from './trial/stories.ts';
import type { Verdict } from './verdict.ts';
import {
  type Failure,
  type IsolationEvent,
  numberIn,
  numbersOf,
  type Seen,
  START,
  type State,
} from './world.ts';

type Named = Pick<State, 'story'>;

/** A console, or who sits at it. */
export const inside = ({ story }: Named, txn: number): string =>
  toldAs(story)?.names[txn] ?? `console ${txn + 1}`;
export const first = (state: Named, txn: number): string => upperFirst(inside(state, txn));
const they = ({ story }: Named, txn: number): string => (toldAs(story) ? THEY[txn]! : 'it');
const upperFirst = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);

/** A console's lines, as they are shown. */
export const linesOf = ({ story, lines }: Pick<State, 'story' | 'lines'>, txn: number) =>
  (toldAs(story)?.lines ?? lines)[txn]!;

/** Whom a waiting console waits for. */
export function waitsFor(state: Named, txn: number, behind: readonly number[]): string {
  const others = behind.map((each) => inside(state, each));
  return `${first(state, txn)} waits for ${formatList(others)} to end.`;
}

const WHY: Readonly<Record<Failure, string>> = {
  newer: 'the row has changed since its snapshot was taken',
  pattern: 'what it read and wrote may fit no order of the transactions',
  deadlock: 'the consoles waited for each other in a ring',
  duplicate: 'there is a row with this key already',
  changed: 'the row has changed since its snapshot was taken',
  stale: 'somebody has written since it first read',
  conflict: 'somebody else has changed the row',
  locked: 'somebody else has locked the row',
};

/** “reads that x is 50 and finds no y”. */
function reading(state: State, rows: readonly Seen[]): string {
  const found = rows.flatMap((row) =>
    row.value === null ? [] : [[rowName(state, row), cellWords(state, row, row.value)] as const],
  );
  const missing = rows.flatMap((row) => (row.value === null ? [rowName(state, row)] : []));
  const sees = toldAs(state.story)?.sees;
  const what = sees?.(numbersOf(rows));
  if (what !== undefined) return what && `sees ${what}`;
  if (rows.length === 0) return 'finds no such row';
  return formatList([
    ...(found.length > 0
      ? [`reads that ${formatList(found.map(([key, value]) => `${key} is ${value}`))}`]
      : []),
    ...(missing.length > 0 ? [`finds no ${formatList(missing)}`] : []),
  ]);
}

/** “locks Ann’s row”. */
function locking(state: State, rows: readonly Seen[]): string {
  const there = rows.filter(({ value }) => value !== null);
  const names = there.map((row) => toldAs(state.story)?.row?.(row.key) ?? rowName(state, row));
  return names.length > 0 ? `locks ${formatList(names)}` : '';
}

/** What a console has done, without its name. */
function done(state: State, event: IsolationEvent): string | null {
  if (event.kind === 'read') {
    const read = reading(state, event.rows);
    const locked = event.locks ? locking(state, event.rows) : '';
    return [locked, read].filter(Boolean).join(' and ') || null;
  }
  if (event.kind === 'wrote') {
    const { key, value, isNew } = event;
    const change = toldAs(state.story)?.change;
    if (change) return change(key)[0];
    const name = rowName(state, event);
    if (value === null) return `deletes ${name}`;
    const cells = cellWords(state, event, value);
    return `${isNew ? 'adds' : 'sets'} ${name} ${isNew ? 'with' : 'to'} ${cells}`;
  }
  if (event.kind === 'locked') return `locks ${event.name ?? 'the table'}`;
  if (event.kind === 'committed') return 'commits';
  if (event.kind === 'rolled back') return 'takes everything back';
  return null;
}

/** What happened, console by console, in the order in which they got on. */
export function captionOf(state: State, events: readonly IsolationEvent[]): string {
  if (events.length === 0) return openingOf(state);
  const txns = [...new Set(events.map(({ txn }) => txn))];
  return txns
    .map((txn) =>
      told(
        state,
        events.filter((event) => event.txn === txn),
      ),
    )
    .join(' ');
}

const COUNTS = ['no', 'one', 'two', 'three', 'four'];
const inWords = (count: number): string => COUNTS[count] ?? String(count);

/** “It is as if Bob had come first, then Ann.” */
export const asIf = ([who, ...others]: readonly string[]): string =>
  `It is as if ${who} had come first${others.map((each) => `, then ${each}`).join('')}.`;

/** What is to be said once everybody is done: what came of it, and which order it fits. */
export function verdictWords(state: State, verdict: Verdict): string {
  const done = state.txns.filter(({ committed }) => committed !== null).length;
  if (done < 2) return verdict === 'reads' ? ' What was read has been taken back.' : '';
  const story = toldAs(state.story);
  if (verdict === 'reads') {
    if (story?.clash) return ` ${upperFirst(story.clash)}.`;
    return ` No order of the ${inWords(done)} explains what they were told.`;
  }
  if (verdict === 'state') {
    const end = story ? `In the end ${story.ending(leftOf(state))}, and no` : 'No';
    return ` ${end} order of the ${inWords(done)} explains that.`;
  }
  const order = [...verdict[0]!].map((digit) => inside(state, Number(digit) - 1));
  return ` ${asIf(order)}`;
}

function openingOf(state: State): string {
  const { rows, txns, system, story } = state;
  const known = toldAs(story);
  if (known) return known.start;
  const there = rows.map(
    (row) => `${rowName(state, row)} is ${cellWords(state, row, row.versions[0]!.value!)}`,
  );
  const title = systemOf(system)?.title;
  return `${upperFirst(inWords(txns.length))} consoles are connected to ${title}. In its table, ${formatList(there)}.`;
}

/** A change that a console goes past without seeing it, since its picture of the table is older. */
function unseenBy(state: State, txn: number): string {
  const { known } = state.txns[txn]!;
  const change = toldAs(state.story)?.change;
  const missed = state.rows.flatMap(({ key, versions }) => {
    const { by, value: cells } = versions.at(-1)!;
    const value = cells && numberIn(cells);
    const isNews = by !== txn && by !== START && key in known && known[key] !== value;
    const what = change?.(key)[1] ?? `has set ${key} to ${value}`;
    return isNews ? [`${inside(state, by)} ${what}`] : [];
  });
  const who = upperFirst(they(state, txn));
  return missed.length > 0 ? ` ${who} does not see that ${formatList(missed)}.` : '';
}

/** With a comma where one of two is a list itself. */
const together = (deeds: readonly string[]): string =>
  deeds.length === 2 && deeds[0]!.includes(' and ') ? deeds.join(', and ') : formatList(deeds);

function told(state: State, events: readonly IsolationEvent[]): string {
  const { txn } = events[0]!;
  const [who, it] = [first(state, txn), they(state, txn)];
  const deeds = events.flatMap((event) => done(state, event) ?? []);
  const resumed = events.some(({ kind }) => kind === 'resumed');
  const sentences: string[] = [];
  if (deeds.length > 0) {
    const unseen = events.some(({ kind }) => kind === 'wrote') ? unseenBy(state, txn) : '';
    sentences.push(`${who} ${resumed ? `can go on: ${it} ` : ''}${together(deeds)}.${unseen}`);
  }
  const last = events.findLast(({ kind }) => kind !== 'sent')!;
  if (last.kind === 'waits') sentences.push(waitsFor(state, txn, last.behind));
  if (last.kind === 'aborted') {
    const title = systemOf(state.system)?.title;
    sentences.push(
      `${title} ends the transaction of ${inside(state, txn)}, since ${WHY[last.why]}.`,
    );
  }
  if (sentences.length > 0) return sentences.join(' ');
  const guarded = last.kind === 'answered' && !last.held;
  return guarded
    ? `For ${inside(state, txn)} the condition does not hold, so ${it} changes nothing.`
    : `${who} ${resumed ? 'can go on, and ' : ''}changes no row.`;
}
