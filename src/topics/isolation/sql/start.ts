import type { SlicedTask } from '../../../lab/slices.ts';
import { type Expression, evaluate, programScope } from '../engine/expressions.ts';
import { begin, type Config, play } from '../engine/play.ts';
import { placeOf } from '../engine/queries.ts';
import type { Query, StartRow, Statement } from '../engine/statements.ts';
import type { Cells, Value } from '../engine/values.ts';
import { conjuncts, equalitiesIn, isTotal, partsOf } from '../engine/walk.ts';
import type { Line } from './program.ts';
import type { KnownTable } from './tables.ts';

/** Rows for which the transactions do their work. */
export interface Start {
  readonly rows: readonly StartRow[];
  /** Whether each transaction, alone, sends all of its statements and changes what it wants to. */
  readonly works: boolean;
}

interface Given {
  readonly tables: readonly KnownTable[];
  readonly lines: readonly (readonly Line[])[];
  /** What a column holds at the start, by `table.column`. */
  readonly starts: ReadonlyMap<string, Value>;
  /** What a console has printed of a column, which need not be the start. */
  readonly printed: ReadonlyMap<string, Value>;
}

/** More are not looked through: contents of a table, of all tables, and those played in every order. */
const MOST_CONTENTS = 200;
const MOST_TRIES = 600;
const MOST_EDGES = 8;
const USUAL = [1, 0, 2, 10, 50];

const queryOf = (statement: Statement): Query | null => {
  if (statement.kind === 'guard') return queryOf(statement.does);
  return statement.kind === 'commit' || statement.kind === 'rollback' ? null : statement;
};
const guardsIn = (statements: readonly Statement[]): readonly Expression[] =>
  statements.flatMap((each) => (each.kind === 'guard' ? [each.holds] : []));

const constantsIn = (expression: Expression): readonly number[] =>
  [...partsOf(expression)].flatMap((part) =>
    part.kind === 'value' && typeof part.value === 'number' ? [part.value] : [],
  );

/** Numbers at which a condition may turn over: those that are written, and their sums. */
function edgesOf(expressions: readonly Expression[]): readonly number[] {
  const written = [...new Set(expressions.flatMap(constantsIn))];
  const sums = written.flatMap((a) => written.flatMap((b) => [a - b, a + b]));
  const all = [...written, ...written.flatMap((each) => [each - 1, each + 1]), ...sums, ...USUAL];
  return [...new Set(all)].filter((each) => each >= 0);
}

/** What a column can hold, the most probable first. */
function domainOf(
  { starts }: Given,
  table: string,
  column: string,
  queries: readonly Query[],
  edges: readonly number[],
): readonly Value[] {
  const known = starts.get(`${table}.${column}`);
  if (known !== undefined) return [known];
  const own = queries.filter((query) => query.table === table);
  const tests = own.flatMap((query) => ('where' in query ? conjuncts(query.where) : []));
  const isIn = (part: Expression) => part.kind === 'name' && part.name === column;
  const about = tests.filter((test) => [...partsOf(test)].some(isIn));
  for (const test of about) {
    if (isIn(test)) return [true];
    if (test.kind === 'call' && test.name === 'not' && isIn(test.of[0]!)) return [false];
    if (test.kind === 'call' && test.name === 'is null') return [null];
    if (test.kind === 'pair' && isIn(test.left) && test.right.kind === 'value') {
      const { value } = test.right;
      if (test.sign === '=') return [value];
      if (typeof value === 'string') return [test.sign === '<>' ? 'other' : value];
    }
  }
  const sets = own.flatMap((query) =>
    query.kind === 'change' && query.sets[column] ? [query.sets[column]] : [],
  );
  const set = sets.find(({ kind }) => kind === 'value');
  if (set?.kind === 'value' && typeof set.value === 'boolean') return [!set.value];
  if (set?.kind === 'value' && typeof set.value === 'string') return [null, 'other'];
  if (set?.kind === 'value' && about.length === 0) return [null, ...edges];
  return edges;
}

/** Keys that are written somewhere: `id = 7`, `id in (1, 2)`, `id between 1 and 3`. */
function keysOf(
  { name, key }: KnownTable,
  queries: readonly Query[],
): readonly (readonly Value[])[] {
  const found = new Map<string, readonly Value[]>();
  const add = (values: readonly Value[]) => found.set(values.join(), values);
  for (const query of queries) {
    if (query.table !== name || query.kind === 'lock' || query.kind === 'insert') continue;
    for (const each of query.keys ?? []) {
      if (each.every(({ kind }) => kind === 'value'))
        add(each.map((part) => evaluate(part, programScope({}))));
    }
    if (query.keys || key.length !== 1) continue;
    const bounds = conjuncts(query.where).flatMap((test) =>
      test.kind === 'pair' && test.left.kind === 'name' && test.left.name === key[0]
        ? constantsIn(test.right)
        : [],
    );
    if (bounds.length === 2 && bounds[1]! - bounds[0]! < 6) {
      for (let each = bounds[0]!; each <= bounds[1]!; each += 1) add([each]);
    }
  }
  return [...found.values()];
}

/** Numbers of rows that may be there: none, one, or just below a limit. */
function countsOf(statements: readonly Statement[], isCounted: boolean): readonly number[] {
  const limits = isCounted
    ? statements.flatMap((each) => {
        const query = queryOf(each);
        const where = query?.kind === 'insert' && query.where ? [query.where] : [];
        return [...guardsIn([each]), ...where].flatMap(constantsIn);
      })
    : [];
  return [...new Set([...limits.map((limit) => limit - 1), 0, 1])].filter(
    (count) => count >= 0 && count < 1e6,
  );
}

/** Each of the ways to choose one of every list, those that change the last ones first. */
function* choices<T>(lists: readonly (readonly T[])[]): Generator<readonly T[]> {
  const [first, ...rest] = lists;
  if (!first) {
    yield [];
    return;
  }
  for (const each of first) for (const others of choices(rest)) yield [each, ...others];
}

interface Plan {
  readonly table: KnownTable;
  readonly keys: readonly (readonly Value[])[];
  readonly columns: readonly string[];
  /** The key of the first row, where none is written. */
  readonly first: number;
}

/** What may be in each table at the start, the most probable first. */
function contentsOf(given: Given): readonly (readonly (readonly StartRow[])[])[] {
  const { tables, lines, starts } = given;
  const all = lines.flat().flatMap(({ statements }) => statements);
  const queries = all.flatMap((each) => queryOf(each) ?? []);
  const wheres = queries.flatMap((query) => ('where' in query ? conjuncts(query.where) : []));
  const sets = queries.flatMap((query) =>
    query.kind === 'change' ? Object.values(query.sets) : [],
  );
  const edges = edgesOf([
    ...guardsIn(all),
    ...wheres.filter((each) => equalitiesIn(each).length === 0),
    ...sets,
  ]);
  // Of a column that nothing looks at, any value will do.
  const used = new Set(
    [...guardsIn(all), ...wheres, ...sets].flatMap((each) =>
      [...partsOf(each)].flatMap((part) => (part.kind === 'name' ? [part.name] : [])),
    ),
  );
  return tables.map((table) => {
    const own = queries.filter((query) => query.table === table.name);
    const keys = table.key.length > 0 ? keysOf(table, queries) : [];
    const isInserted = own.some(({ kind }) => kind === 'insert');
    const isStarted = [...starts.keys()].some((place) => place.startsWith(`${table.name}.`));
    const counts = isInserted
      ? isStarted
        ? [1]
        : [...new Set([...countsOf(all, own.some(isTotal)), keys.length])]
      : [
          keys.length ||
            (own.some((query) => query.kind === 'select' && query.limit !== null) ? 2 : 1),
        ];
    const columns = table.columns.filter(
      (column) => keys.length === 0 || !table.key.includes(column),
    );
    const domains = columns.map((column) => {
      const domain = domainOf(given, table.name, column, queries, edges);
      const printed = given.printed.get(`${table.name}.${column}`);
      const all = printed === undefined ? domain : [...new Set([printed, ...domain])];
      return used.has(column) ? all : all.slice(0, 1);
    });
    const first = Number(given.printed.get(`${table.name}.${table.key[0]}`) ?? 1) || 1;
    const plan = { table, keys, columns, first };
    return counts.flatMap((count) => {
      if (count === 0) return [[]];
      const rows: (readonly StartRow[])[] = [];
      for (const values of choices(domains)) {
        rows.push(rowsOf(plan, count, values));
        if (rows.length === MOST_CONTENTS) break;
      }
      return rows;
    });
  });
}

function rowsOf(
  { table, keys, columns, first }: Plan,
  count: number,
  values: readonly Value[],
): readonly StartRow[] {
  const cells = Object.fromEntries(columns.map((column, i) => [column, values[i]!]));
  if (keys.length > 0) {
    return keys.map((key) => {
      const own = Object.fromEntries(table.key.map((column, i) => [column, key[i]!]));
      return { ...placeOf(table.name, key), value: { ...own, ...cells }, times: 1 };
    });
  }
  const made = (at: number, times: number): StartRow => {
    const own: Cells =
      table.key.length === 1 && times === 1 ? { ...cells, [table.key[0]!]: first + at - 1 } : cells;
    const key =
      table.key.length > 0 ? table.key.map((column) => own[column] ?? null) : [`~0.${at}`];
    return { ...placeOf(table.name, key), value: own, times };
  };
  if (count === 0) return [];
  if (count <= 3) return Array.from({ length: count }, (_, i) => made(i + 1, 1));
  return [made(1, 1), made(2, count - 1)];
}

/** Whether a transaction alone sends what it has to send, and changes rows with it. */
function worksAlone(config: Config, lines: readonly Line[], txn: number): boolean {
  const { state, trace } = play(
    begin(config),
    lines.map(() => txn),
  );
  const { committed, changes } = state.txns[txn]!;
  const writes = lines.flatMap(({ statements }) => statements).map(queryOf);
  const wanted = writes.filter((query) => query?.kind === 'change' || query?.kind === 'insert');
  const held = lines.every(({ statements }, at) => {
    const ends = statements.some((each) => each.kind === 'guard' && each.does.kind === 'rollback');
    const isGuarded = statements.some(({ kind }) => kind === 'guard');
    return !isGuarded || trace[at]?.endsWith('-') === ends;
  });
  return committed !== null && held && changes >= wanted.length;
}

/**
 * Looks for rows such that each transaction alone does its work; of those, the first for which
 * `isEdge` holds.
 */
export function* findStart(
  given: Given,
  configOf: (rows: readonly StartRow[]) => Config,
  isEdge: (config: Config) => SlicedTask<number, boolean>,
): SlicedTask<number, Start> {
  let first: readonly StartRow[] | null = null;
  let fallback: readonly StartRow[] | null = null;
  let [tries, edges] = [0, 0];
  for (const chosen of choices(contentsOf(given))) {
    tries += 1;
    yield 0;
    if (tries > MOST_TRIES || edges > MOST_EDGES) break;
    const rows = chosen.flat();
    fallback ??= rows;
    const config = configOf(rows);
    if (!given.lines.every((lines, txn) => worksAlone(config, lines, txn))) continue;
    first ??= rows;
    edges += 1;
    if (yield* isEdge(config)) return { rows, works: true };
  }
  return { rows: first ?? fallback ?? [], works: first !== null };
}
