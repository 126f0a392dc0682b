import { capitalize, formatList } from '#core/format.ts';
import { findWording, PRONOUNS } from './exploration/wording.ts';
import { formatCells, formatRowName } from './format-row.ts';
import { formatFinalRows } from './scheduler.ts';
import type { SerialMatch } from './serializability.ts';
import {
  type AbortReason,
  getMiniValue,
  getMiniValuesByKey,
  INITIAL_WRITER,
  type IsolationEvent,
  type RowImage,
  type State,
} from './state.ts';
import { findSystem } from './systems/levels.ts';

type WordingSource = Pick<State, 'wordingId'>;

/** Returns the display name for use within a sentence: “Ann”, “console 1”. */
export const getTxnName = ({ wordingId }: WordingSource, txn: number): string =>
  findWording(wordingId)?.names[txn] ?? `console ${txn + 1}`;
export const getCapitalizedTxnName = (state: WordingSource, txn: number): string =>
  capitalize(getTxnName(state, txn));
const getPronoun = ({ wordingId }: WordingSource, txn: number): string =>
  findWording(wordingId) ? PRONOUNS[txn]! : 'it';

/** Returns a transaction's lines, paraphrased if the case has a wording. */
export const getDisplayLines = (
  { wordingId, lines }: Pick<State, 'wordingId' | 'lines'>,
  txn: number,
) => findWording(wordingId)?.lines[txn] ?? lines[txn]!;

export function describeWait(
  state: WordingSource,
  txn: number,
  blockers: readonly number[],
): string {
  const others = blockers.map((each) => getTxnName(state, each));
  return `${getCapitalizedTxnName(state, txn)} waits for ${formatList(others)} to end.`;
}

const ABORT_EXPLANATIONS: Readonly<Record<AbortReason, string>> = {
  newer: 'the row has changed since its snapshot was taken',
  pattern: 'what it read and wrote may fit no order of the transactions',
  deadlock: 'the consoles waited for each other in a ring',
  duplicate: 'there is a row with this key already',
  changed: 'the row has changed since its snapshot was taken',
  stale: 'somebody has written since it first read',
  conflict: 'somebody else has changed the row',
  locked: 'somebody else has locked the row',
};

/** Returns a clause such as “reads that x is 50 and finds no y”. */
function describeReadRows(state: State, rows: readonly RowImage[]): string {
  const found = rows.flatMap((row) =>
    row.value === null
      ? []
      : [[formatRowName(state, row), formatCells(state, row, row.value)] as const],
  );
  const missing = rows.flatMap((row) => (row.value === null ? [formatRowName(state, row)] : []));
  const describeRead = findWording(state.wordingId)?.describeRead;
  const phrase = describeRead?.(getMiniValuesByKey(rows));
  if (phrase !== undefined) return phrase && `sees ${phrase}`;
  if (rows.length === 0) return 'finds no such row';
  return formatList([
    ...(found.length > 0
      ? [`reads that ${formatList(found.map(([key, value]) => `${key} is ${value}`))}`]
      : []),
    ...(missing.length > 0 ? [`finds no ${formatList(missing)}`] : []),
  ]);
}

/** Returns a clause such as “locks Ann’s row”. */
function describeRowLocks(state: State, rows: readonly RowImage[]): string {
  const existing = rows.filter(({ value }) => value !== null);
  const names = existing.map(
    (row) => findWording(state.wordingId)?.formatRow?.(row.key) ?? formatRowName(state, row),
  );
  return names.length > 0 ? `locks ${formatList(names)}` : '';
}

/** Returns a clause without a subject; `null` for event kinds that have none. */
function describeEvent(state: State, event: IsolationEvent): string | null {
  if (event.kind === 'read') {
    const read = describeReadRows(state, event.rows);
    const locked = event.locks ? describeRowLocks(state, event.rows) : '';
    return [locked, read].filter(Boolean).join(' and ') || null;
  }
  if (event.kind === 'wrote') {
    const { key, value, isNew } = event;
    const describeWrite = findWording(state.wordingId)?.describeWrite;
    if (describeWrite) return describeWrite(key)[0];
    const name = formatRowName(state, event);
    if (value === null) return `deletes ${name}`;
    const cells = formatCells(state, event, value);
    return `${isNew ? 'adds' : 'sets'} ${name} ${isNew ? 'with' : 'to'} ${cells}`;
  }
  if (event.kind === 'locked') return `locks ${event.name ?? 'the table'}`;
  if (event.kind === 'committed') return 'commits';
  if (event.kind === 'rolled back') return 'takes everything back';
  return null;
}

/**
 * Returns a step's caption, with the events grouped by transaction in order of first appearance.
 */
export function describeStep(state: State, events: readonly IsolationEvent[]): string {
  if (events.length === 0) return describeInitialState(state);
  const txns = [...new Set(events.map(({ txn }) => txn))];
  return txns
    .map((txn) =>
      describeTxnEvents(
        state,
        events.filter((event) => event.txn === txn),
      ),
    )
    .join(' ');
}

const NUMERALS = ['no', 'one', 'two', 'three', 'four'];
const spellNumber = (count: number): string => NUMERALS[count] ?? String(count);

/** Returns a sentence such as “It is as if Bob had come first, then Ann.” */
export const describeSerialOrder = ([subject, ...others]: readonly string[]): string =>
  `It is as if ${subject} had come first${others.map((each) => `, then ${each}`).join('')}.`;

/**
 * Returns the closing sentence, with a leading space: the equivalent serial order, or the anomaly.
 */
export function describeSerialMatch(state: State, verdict: SerialMatch): string {
  const committedCount = state.txns.filter(({ commitTime }) => commitTime !== null).length;
  if (committedCount < 2) return verdict === 'reads' ? ' What was read has been taken back.' : '';
  const wording = findWording(state.wordingId);
  if (verdict === 'reads') {
    if (wording?.readAnomalySummary) return ` ${capitalize(wording.readAnomalySummary)}.`;
    return ` No order of the ${spellNumber(committedCount)} explains what they were told.`;
  }
  if (verdict === 'state') {
    const end = wording
      ? `In the end ${wording.describeEnd(formatFinalRows(state))}, and no`
      : 'No';
    return ` ${end} order of the ${spellNumber(committedCount)}, one after the other, explains that.`;
  }
  const order = [...verdict[0]!].map((digit) => getTxnName(state, Number(digit) - 1));
  return ` ${describeSerialOrder(order)}`;
}

function describeInitialState(state: State): string {
  const { rows, txns, system, wordingId } = state;
  const wording = findWording(wordingId);
  if (wording) return wording.intro;
  const existing = rows.map(
    (row) => `${formatRowName(state, row)} is ${formatCells(state, row, row.versions[0]!.value!)}`,
  );
  const title = findSystem(system)?.title;
  return `${capitalize(spellNumber(txns.length))} consoles are connected to ${title}. In its table, ${formatList(existing)}.`;
}

/** Describes writes by others to rows of which the transaction has read an older value. */
function describeMissedWrites(state: State, txn: number): string {
  const { variables } = state.txns[txn]!;
  const describeWrite = findWording(state.wordingId)?.describeWrite;
  const missed = state.rows.flatMap(({ key, versions }) => {
    const { writer, value: cells } = versions.at(-1)!;
    const value = cells && getMiniValue(cells);
    const isMissed =
      writer !== txn && writer !== INITIAL_WRITER && key in variables && variables[key] !== value;
    const phrase = describeWrite?.(key)[1] ?? `has set ${key} to ${value}`;
    return isMissed ? [`${getTxnName(state, writer)} ${phrase}`] : [];
  });
  const subject = capitalize(getPronoun(state, txn));
  return missed.length > 0 ? ` ${subject} does not see that ${formatList(missed)}.` : '';
}

/** Joins clauses, with a comma if the first of two is itself a list. */
const joinClauses = (clauses: readonly string[]): string =>
  clauses.length === 2 && clauses[0]!.includes(' and ')
    ? clauses.join(', and ')
    : formatList(clauses);

function describeTxnEvents(state: State, events: readonly IsolationEvent[]): string {
  const { txn } = events[0]!;
  const [subject, pronoun] = [getCapitalizedTxnName(state, txn), getPronoun(state, txn)];
  const clauses = events.flatMap((event) => describeEvent(state, event) ?? []);
  const resumed = events.some(({ kind }) => kind === 'resumed');
  const sentences: string[] = [];
  if (clauses.length > 0) {
    const unseen = events.some(({ kind }) => kind === 'wrote')
      ? describeMissedWrites(state, txn)
      : '';
    sentences.push(
      `${subject} ${resumed ? `can go on: ${pronoun} ` : ''}${joinClauses(clauses)}.${unseen}`,
    );
  }
  const last = events.findLast(({ kind }) => kind !== 'sent')!;
  if (last.kind === 'waits') sentences.push(describeWait(state, txn, last.behind));
  if (last.kind === 'aborted') {
    const title = findSystem(state.system)?.title;
    sentences.push(
      `${title} ends the transaction of ${getTxnName(state, txn)}, since ${ABORT_EXPLANATIONS[last.why]}.`,
    );
  }
  if (sentences.length > 0) return sentences.join(' ');
  const hasGuardFailed = last.kind === 'answered' && !last.held;
  return hasGuardFailed
    ? `For ${getTxnName(state, txn)} the condition does not hold, so ${pronoun} changes nothing.`
    : `${subject} ${resumed ? 'can go on, and ' : ''}changes no row.`;
}
