import { formatList } from '../../../lab/format.ts';
import type { Expression } from './expressions.ts';
import type { Tally } from './orders.ts';
import { begin, type Config, play } from './play.ts';
import { queryIn, written } from './print.ts';
import { isVersion, singular } from './row-words.ts';
import type { Statement } from './statements.ts';
import type { Cells, Value } from './values.ts';
import type { Outcome } from './verdict.ts';
import { conjuncts, equalitiesIn, partsOf } from './walk.ts';
import { rowsLeft, type State } from './world.ts';

/** What goes wrong, for a heading, and as a main clause with the end of another. */
export interface Harm {
  readonly verdict: string;
  readonly happens: string;
  /** What it should be, as one after the other leaves it. */
  readonly instead: string;
}

type Left = ReturnType<typeof rowsLeft>;

const after = (config: Config, order: readonly number[]): State => play(begin(config), order).state;

const inTurn = (config: Config): readonly Left[] => {
  const runs = config.txns.map((lines, txn) => lines.map(() => txn));
  return [runs.flat(), runs.toReversed().flat()].map((order) => rowsLeft(after(config, order)));
};

const isAbout = (row: Cells, cells: Cells): boolean =>
  Object.entries(cells).every(([column, value]) => row[column] === value);

const statementsIn = ({ script }: Config): readonly Statement[] => script!.program.flat(2);

/** The rows of the table that one more has come to, and how many there may be. */
function tooMany(config: Config, left: Left, turns: readonly Left[]): Harm | null {
  const statements = statementsIn(config);
  for (const { name } of config.script!.tables) {
    const count = (rows: Left) => rows.filter(({ table }) => table === name).length;
    const most = Math.max(...turns.map(count));
    if (count(left) <= most) continue;
    const others = config.script!.rows.reduce(
      (sum, row) => sum + (row.table === name ? row.times - 1 : 0),
      0,
    );
    const rows = count(left) + others;
    const limit = statements.flatMap((each) => limitFor(name, each))[0];
    const same = sameColumns(left.filter(({ table }) => table === name).map(({ value }) => value));
    const sought = soughtColumns(name, statements).filter((column) => same.includes(column));
    const about = formatList(sought.length > 0 ? sought : same.slice(0, 3));
    const overlap = hasRange(name, statements) ? ' that overlap' : '';
    return {
      verdict: limit
        ? 'There is one too many.'
        : `${name} gets ${rows} rows instead of ${most + others}.`,
      happens: `${name} gets ${rows} rows${about && !limit ? ` with the same ${about}${overlap}` : ''}`,
      instead: limit ? `${limit} are the limit` : `should get ${most + others}`,
    };
  }
  return null;
}

/** How many rows a condition of an insert allows in its table. */
function limitFor(table: string, statement: Statement): readonly number[] {
  const query = queryIn(statement);
  if (query?.kind !== 'insert' || query.table !== table) return [];
  const guards = statement.kind === 'guard' ? [statement.holds] : [];
  return [...guards, ...conjuncts(query.where ?? null)].flatMap((holds) => {
    if (holds.kind !== 'pair' || !/^<=?$/.test(holds.sign) || holds.right.kind !== 'value')
      return [];
    const isFound = holds.left.kind === 'name' && holds.left.name === 'found';
    return isFound ? [] : [Number(holds.right.value)];
  });
}

/** What rows of a table were looked for by. */
const soughtIn = (table: string, statements: readonly Statement[]): readonly Expression[] =>
  statements.flatMap((each) => {
    const query = queryIn(each);
    return query?.kind === 'select' && query.table === table ? conjuncts(query.where) : [];
  });

/** Whether rows were looked for that overlap others: with a bound for each of two columns. */
const hasRange = (table: string, statements: readonly Statement[]): boolean => {
  const bounds = soughtIn(table, statements).flatMap((test) =>
    test.kind === 'pair' && /^[<>]=?$/.test(test.sign) && test.left.kind === 'name'
      ? [test.left.name]
      : [],
  );
  return new Set(bounds).size > 1;
};

/**
 * Columns by which rows of a table were looked for, such as `room_id`; or those that got what
 * another table's row was looked for by, such as the coupon of an order.
 */
function soughtColumns(table: string, statements: readonly Statement[]): readonly string[] {
  const own = soughtIn(table, statements).flatMap((test) => equalitiesIn(test));
  if (own.length > 0) return [...new Set(own.map(({ column }) => column))];
  const queries = statements.flatMap((each) => queryIn(each) ?? []);
  const sought = queries
    .flatMap((query) => ('where' in query ? equalitiesIn(query.where) : []))
    .flatMap(({ values }) => values.map((each) => written(each)));
  const cells = queries.find((query) => query.kind === 'insert' && query.table === table);
  if (cells?.kind !== 'insert') return [];
  return Object.entries(cells.cells).flatMap(([column, by]) =>
    sought.includes(written(by)) ? [column] : [],
  );
}

/** What the rows that are there twice have in common. */
function sameColumns(rows: readonly Cells[]): readonly string[] {
  for (const [at, row] of rows.entries()) {
    if (rows.slice(at + 1).some((other) => isAbout(other, row))) return Object.keys(row);
  }
  return [];
}

const hasUpperLimit = (holds: Expression): boolean =>
  [...partsOf(holds)].some((part) => part.kind === 'pair' && /^<=?$/.test(part.sign));

interface Cell {
  readonly table: string;
  readonly key: string;
  readonly name: string;
  readonly column: string;
  readonly value: Value;
  readonly others: readonly Value[];
}

/** “account 5512” */
function nameOf({ script }: Config, table: string, value: Cells): string {
  const keys = script!.tables.find(({ name }) => name === table)!.key;
  return `${singular(table)} ${keys.map((each) => value[each]).join(' ')}`.trim();
}

/** A cell that neither order of the two would leave so. */
function strangeCell(config: Config, left: Left, turns: readonly Left[]): Cell | null {
  for (const { table, key, value } of left) {
    const same = turns.map((rows) => rows.find((row) => row.key === key)?.value);
    for (const [column, cell] of Object.entries(value)) {
      const others = same.map((row) => row?.[column] ?? null);
      if (others.includes(cell) || isVersion(column)) continue;
      return { table, key, column, value: cell, others, name: nameOf(config, table, value) };
    }
  }
  return null;
}

/** A row that was added with other contents than one after the other would add. */
function strangeRow(config: Config, left: Left, turn: Left): Harm | null {
  if (statementsIn(config).some(({ kind }) => kind === 'guard')) return null;
  const without = (rows: Left, others: Left) =>
    rows.filter(({ table, value }) =>
      others.every((other) => other.table !== table || !isAbout(other.value, value)),
    );
  const [expected] = without(turn, left);
  const row = expected && left.findLast(({ table }) => table === expected.table);
  if (!row) return null;
  const column = Object.keys(row.value).find((each) => row.value[each] !== expected.value[each])!;
  return {
    verdict: 'One of the two changes is lost.',
    happens: `the last row of ${row.table} has ${column} ${number(row.value[column]!)}`,
    instead: `should have ${number(expected.value[column]!)}`,
  };
}

/** Whether each takes the next row of a queue, and this one was left by both. */
const isLeft = ({ script }: Config, { table, key, column, value }: Cell): boolean =>
  script!.rows.some((row) => row.key === key && row.value[column] === value) &&
  script!.program.every((lines) =>
    lines.flat().some((each) => {
      const query = queryIn(each);
      return query?.kind === 'select' && query.table === table && query.limit !== null;
    }),
  );

const number = (value: Value): string =>
  typeof value === 'number' ? value.toLocaleString('en').replace('-', '−') : String(value);

/** What the nearest wrong order does, in the words of the reader's own tables. */
export function harmIn(config: Config, outcomes: readonly Outcome[], tally: Tally): Harm {
  const wrong = outcomes.find(({ order }) => order === tally.nearest!.order)!;
  const order = [...wrong.order].map((digit) => Number(digit) - 1);
  const left = rowsLeft(after(config, order));
  const turns = inTurn(config);
  const many = tooMany(config, left, turns);
  if (many) return many;
  const cell = strangeCell(config, left, turns);
  if (!cell) {
    const added = strangeRow(config, left, turns[0]!);
    if (added) return added;
    return {
      verdict: 'Both go ahead, and one should.',
      happens: 'both are let through',
      instead: 'only the first should be',
    };
  }
  if (isLeft(config, cell)) {
    const taken = left.find(({ table, key }) => table === cell.table && key !== cell.key)!;
    return {
      verdict: `Both take the same ${singular(cell.table)}.`,
      happens: `both take ${nameOf(config, taken.table, taken.value)}`,
      instead: `${cell.name} is left`,
    };
  }
  return {
    verdict: verdictOn(config, cell),
    happens: `${cell.column} of ${cell.name} ${changeOf(config, cell)}`,
    instead: `should end at ${[...new Set(cell.others.map(number))].join(' or ')}`,
  };
}

function verdictOn(config: Config, { column, value, others }: Cell): string {
  if (Number(value) < 0 && others.every((each) => Number(each) >= 0)) {
    return `${column} goes below zero.`;
  }
  const isLimited = statementsIn(config).some(
    (each) => each.kind === 'guard' && hasUpperLimit(each.holds),
  );
  return isLimited && others.every((each) => Number(each) < Number(value))
    ? `${column} goes over its limit.`
    : 'One of the two changes is lost.';
}

/** “goes from 120 to −80” */
function changeOf({ script }: Config, { key, column, value }: Cell): string {
  const before = script!.rows.find((row) => row.key === key)?.value[column];
  const isChanged = before !== undefined && before !== null && before !== value;
  return isChanged ? `goes from ${number(before)} to ${number(value)}` : `ends at ${number(value)}`;
}
