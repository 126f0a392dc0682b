import type { SlicedTask } from '../../../lab/slices.ts';
import { Misread } from '../engine/language/parse.ts';
import { everyOrder, howMany, MOST_ORDERS, tallyOf, tooManyOrders } from '../engine/orders.ts';
import { begin, type Config, leftOf, play } from '../engine/play.ts';
import { queryIn } from '../engine/print.ts';
import { cellWords, rowName } from '../engine/row-words.ts';
import type { StartRow } from '../engine/statements.ts';
import { systemOf } from '../engine/systems/levels.ts';
import type { Value } from '../engine/values.ts';
import { MisreadLine } from './misread-line.ts';
import { type Line, Programmer } from './program.ts';
import { findStart } from './start.ts';
import { type KnownTable, tablesIn } from './tables.ts';
import {
  MORE_THAN_TWO,
  type Transaction,
  type Transactions,
  transactionsIn,
} from './transactions.ts';

/** Two transactions as they were read, and the rows that they meet. */
export interface Reading {
  readonly tables: readonly KnownTable[];
  readonly lines: readonly (readonly Line[])[];
  readonly config: Config;
  /** Whether each transaction alone does its work; if not, a statement is never sent. */
  readonly works: boolean;
  /** What was taken for granted, in sentences. */
  readonly notes: readonly string[];
}

const PROGRAM = /\b(await|async|const|function|def|public|=>)\b/;

/** Just enough for one of the two, so that the second should not go ahead as well. */
function isTight(config: Config): boolean {
  const [one, other] = config.txns.map((lines, txn) => lines.map(() => txn));
  const start = begin(config);
  const both = play(start, [...one!, ...other!]);
  return (
    both.trace.some((token) => token.startsWith('2') && token.endsWith('-')) ||
    leftOf(both.state) === leftOf(play(start, one!).state)
  );
}

function* isEdge(config: Config): SlicedTask<number, boolean> {
  const { wrong } = tallyOf(yield* everyOrder(config));
  return wrong.state > 0 || isTight(config);
}

/** Two transactions of one text, each for a console of its own; one is sent by both. */
export function split(texts: readonly string[]): readonly string[] {
  const [text = '', other = ''] = texts;
  if (other.trim() !== '') return texts;
  const [one, next] = transactionsIn(text).transactions;
  if (!next) return [text, text];
  const lines = text.split('\n');
  const end = one!.sent.at(-1)!.last;
  return [lines.slice(0, end), lines.slice(end)].map((own) => own.join('\n').trim());
}

/** Numbers that were there before, as far as the text does not say them. */
function startNotes(config: Config, known: ReadonlySet<string>): readonly string[] {
  const state = begin(config);
  const row = state.rows.find(({ table, versions }) => {
    const sets = config.script!.program.flat(2).flatMap((each) => {
      const query = queryIn(each);
      return query?.kind === 'change' && query.table === table ? Object.keys(query.sets) : [];
    });
    const numbers = sets.filter((column) => typeof versions[0]!.value![column] === 'number');
    return numbers.some((column) => !known.has(`${table}.${column}`));
  });
  if (!row) return [];
  const { value } = row.versions[0]!;
  return [
    `What was there before. Here it is ${rowName(state, row)} with ${cellWords(state, row, value!)}; that can be changed below the picture.`,
  ];
}

const looksOnce = ({ sent }: Transaction): boolean => {
  const asked = sent.flatMap(({ asked }) => (asked.kind === 'query' ? asked.query : []));
  return asked.length === 1 && asked[0]!.kind === 'select' && asked[0]!.lock === null;
};

/** Refuses a row that is read in one transaction and changed in the next: no lock or level helps. */
function assertReadInside(transactions: readonly Transaction[]): void {
  for (const [at, look] of transactions.entries()) {
    const [first] = look.sent;
    if (!looksOnce(look) || first?.asked.kind !== 'query') continue;
    const { table } = first.asked.query;
    const next = transactions[at + 1]?.sent.some(
      ({ asked }) =>
        asked.kind === 'query' && asked.query.kind !== 'select' && asked.query.table === table,
    );
    if (!next) continue;
    throw new MisreadLine(
      first.line,
      first.sql,
      'this is read before the transaction that writes begins, so nothing protects it. Begin the transaction above it.',
    );
  }
}

/** The transactions of both consoles; one that stands alone is sent by both. */
function meeting(given: readonly string[]): {
  readonly both: readonly Transaction[];
  readonly unique: Transactions['unique'];
} {
  const texts = given.filter((text) => text.trim() !== '');
  const read = texts.map((text, txn) => {
    try {
      return transactionsIn(text);
    } catch (error) {
      if (!(error instanceof MisreadLine) || texts.length === 1) throw error;
      throw new Misread(`Console ${txn + 1}, ${error.place}: ${error.why}`);
    }
  });
  const all = read.flatMap((each) => each.transactions);
  for (const { transactions } of read) assertReadInside(transactions);
  // Somebody who looked once, afterwards, is no part of the accident.
  const acting = all.filter((each) => !looksOnce(each));
  const transactions = acting.length > 0 ? acting : all;
  if (transactions.length === 0) {
    throw new Misread(
      PROGRAM.test(texts.join(' '))
        ? 'This is a program, and SQL is read here. Its library can log what it sends.'
        : 'There is no SQL in this text.',
    );
  }
  if (transactions.length > 2) throw new Misread(MORE_THAN_TWO);
  const [one, other = one] = transactions;
  return { both: [one!, other!], unique: read.flatMap((each) => each.unique) };
}

/** The level that a transaction asks for, where the database has it. */
const KNOWN_LEVELS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'postgresql-15': { 'read-uncommitted': 'read-committed' },
};

/**
 * Reads two transactions, or one for both consoles, and looks for the rows at which they can go
 * wrong. Throws `Misread` with the line where something is not played.
 */
export function* readingOf(
  texts: readonly string[],
  system: string,
  level: string,
): SlicedTask<number, Reading> {
  const { both, unique } = meeting(texts);
  const tables = tablesIn(both, unique);
  const assumptions = {
    notes: new Set<string>(),
    starts: new Map<string, Value>(),
    printed: new Map<string, Value>(),
  };
  const lines = both.map((each, txn) =>
    new Programmer(tables, assumptions, txn, texts.join('\n')).linesOf(each),
  );
  const orders = howMany(lines.map(({ length }) => length));
  if (orders > MOST_ORDERS) throw new Misread(tooManyOrders(orders));
  const late = both.find((each) => each.late)?.late;
  if (late && /^(mysql|mariadb)/.test(system)) {
    const { title } = systemOf(system)!;
    throw new MisreadLine(
      late.line,
      late.sql,
      `${title} takes this only before START TRANSACTION.`,
    );
  }
  const levels = both.map((each) => {
    const asked = each.level ?? level;
    return KNOWN_LEVELS[system]?.[asked] ?? asked;
  });
  const configOf = (rows: readonly StartRow[]): Config => ({
    start: {},
    txns: lines.map((own) => own.map(({ text }) => text)),
    system,
    level: levels[0]!,
    ...(levels[0] !== levels[1] && { levels }),
    script: {
      tables: tables.map(({ name, key }) => ({ name, key })),
      rows,
      program: lines.map((own) => own.map(({ statements }) => statements)),
    },
  });
  const { starts, printed } = assumptions;
  const given = { tables, lines, starts, printed };
  const found = yield* findStart(given, configOf, isEdge);
  // What was read off a result may not fit a condition that stands in the text, which counts more.
  const supposed = [...starts].filter(([, value]) => typeof value !== 'number');
  const isFree = found.works || supposed.length === starts.size;
  const free = isFree
    ? found
    : yield* findStart({ ...given, starts: new Map(supposed) }, configOf, isEdge);
  const { rows, works } = free.works ? free : found;
  const config = configOf(rows);
  const notes = [
    ...assumptions.notes,
    ...startNotes(config, new Set([...starts.keys(), ...printed.keys()])),
  ];
  return { tables, lines, config, works, notes };
}
