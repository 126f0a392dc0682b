import { runToEnd } from '../../src/lab/slices.ts';
import {
  type Expression,
  evaluate,
  holds,
  programScope,
} from '../../src/topics/isolation/engine/expressions.ts';
import { Misread } from '../../src/topics/isolation/engine/language/parse.ts';
import { begin, type Config, play } from '../../src/topics/isolation/engine/play.ts';
import { queryIn, sqlOf } from '../../src/topics/isolation/engine/print.ts';
import { placeOf } from '../../src/topics/isolation/engine/queries.ts';
import type { Query, Select, StartRow } from '../../src/topics/isolation/engine/statements.ts';
import { systemOf } from '../../src/topics/isolation/engine/systems/levels.ts';
import type { Cells, Value } from '../../src/topics/isolation/engine/values.ts';
import { partsOf, replaced } from '../../src/topics/isolation/engine/walk.ts';
import { rowsLeft } from '../../src/topics/isolation/engine/world.ts';
import type { Line } from '../../src/topics/isolation/sql/program.ts';
import { type Reading, readingOf } from '../../src/topics/isolation/sql/reading.ts';
import type { KnownTable } from '../../src/topics/isolation/sql/tables.ts';
import { pressed, Terminal } from './consoles.ts';
import { type Dice, diceOf, drawOrder } from './random.ts';
import { COLUMNS, type ColumnType, drawPasted, drawValue } from './random-sql.ts';
import type { Connection, Database } from './servers.ts';

const isNumber = (value: unknown): boolean => /^-?\d+(\.\d+)?$/.test(String(value));

/** Clients give decimals as texts, and some give booleans as numbers. */
const plainValue = (found: unknown): Value =>
  typeof found === 'boolean' || isNumber(found) ? Number(found) : ((found as Value) ?? null);

const inWords = (values: readonly unknown[]): string =>
  values.map((value) => plainValue(value) ?? '').join(',');

/** What a program fills in: all but the answers of queries inside the statement. */
const isFilledIn = (part: Expression): boolean =>
  part.kind === 'given' && !(part.by.kind === 'name' && part.by.name.startsWith('inner '));

const expressionsOf = (query: Query): readonly Expression[] => {
  if (query.kind === 'lock') return [];
  const sets = query.kind === 'insert' ? query.cells : query.kind === 'change' ? query.sets : {};
  return [...(query.where ? [query.where] : []), ...Object.values(sets)];
};

/** The statement with what the program has computed in its place. */
function filledIn(query: Query, known: Cells): Query {
  if (query.kind === 'lock') return query;
  const filled = (expression: Expression): Expression =>
    replaced(expression, (part) =>
      isFilledIn(part)
        ? { kind: 'value', value: evaluate(part, { ...programScope(known), names: {} }) }
        : undefined,
    );
  const all = (sets: Readonly<Record<string, Expression>>) =>
    Object.fromEntries(Object.entries(sets).map(([column, to]) => [column, filled(to)]));
  const where = query.where && filled(query.where);
  if (query.kind === 'insert') return { ...query, where, cells: all(query.cells) };
  return query.kind === 'change' ? { ...query, where, sets: all(query.sets) } : { ...query, where };
}

/** Sends the lines of a pasted transaction as its program would. */
class PastedTerminal extends Terminal {
  readonly #lines: readonly Line[];
  readonly #tables: readonly KnownTable[];
  readonly #known: Record<string, Value> = {};

  constructor({ tables, lines }: Reading, txn: number, connection: Connection, place: string) {
    super(txn, connection, place);
    this.#lines = lines[txn]!;
    this.#tables = tables;
  }

  protected async send(line: number): Promise<string> {
    const { text, statements } = this.#lines[line]!;
    const statement = statements.at(-1)!;
    if (statement.kind === 'guard' && !holds(statement.holds, programScope(this.#known)))
      return '-';
    const does = statement.kind === 'guard' ? statement.does : statement;
    if (does.kind === 'commit' || does.kind === 'rollback') {
      await this.end(does.kind);
      return '';
    }
    const query = queryIn(does)!;
    const isWhole = !expressionsOf(query).some((each) => [...partsOf(each)].some(isFilledIn));
    const sql = isWhole ? text : sqlOf(filledIn(query, this.#known));
    const { rows, changed } = await this.connection.ask(sql);
    if (query.kind === 'select') return `=${this.#read(query, rows)}`;
    // MySQL counts 2 where an insert has changed the row that was there.
    this.#known.changed = query.kind === 'insert' ? Math.min(changed, 1) : changed;
    return '';
  }

  #read(
    { table, keeps, order }: Select,
    rows: readonly Readonly<Record<string, unknown>>[],
  ): string {
    const { key, columns: all } = this.#tables.find(({ name }) => name === table)!;
    const columns = keeps.kind === 'columns' ? keeps.columns : null;
    const names = columns?.map(({ name }) => name) ?? all;
    const isOwn = (name: string) => key.length === 0 && name === 'id';
    const found = rows.map((row) => {
      const values = columns ? Object.values(row) : names.map((name) => row[name]);
      return values.map((value, at) => (isOwn(names[at]!) ? null : value));
    });
    // Without an order, the program takes the row with the lowest key.
    const keyOf = (row: readonly unknown[]) =>
      placeOf(
        table,
        key.map((column) => plainValue(row[names.indexOf(column)])),
      ).key;
    if (order.length === 0) found.sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
    for (const [at, name] of names.entries()) {
      if (found.length > 0) this.#known[name] = plainValue(found[0]![at]);
    }
    this.#known.found = rows.length;
    return found.map(inWords).sort().join('|') || 'none';
  }
}

const TYPES: Readonly<Record<ColumnType, readonly [postgresql: string, mysql: string]>> = {
  integer: ['integer', 'int'],
  decimal: ['numeric(10, 2)', 'decimal(10, 2)'],
  text: ['text COLLATE "C"', 'varchar(20)'],
  boolean: ['boolean', 'boolean'],
};

/** A table as the reading has it. Without a key, it numbers its rows, and the number is not compared. */
function createdBy({ name, key, columns }: KnownTable, isMysql: boolean): string {
  const own = columns.map((column) => `${column} ${TYPES[COLUMNS[column]!][isMysql ? 1 : 0]}`);
  const number = isMysql ? 'int auto_increment primary key' : 'serial primary key';
  const keyed = key.length > 0 ? `primary key (${key.join(', ')})` : `id ${number}`;
  return `CREATE TABLE ${name} (${[...own, keyed].join(', ')})`;
}

const quoted = (value: Value): string => (typeof value === 'string' ? `'${value}'` : String(value));

async function fill(connection: Connection, reading: Reading, rows: readonly StartRow[]) {
  const isMysql = !reading.config.system.startsWith('postgresql');
  for (const table of reading.tables) {
    await connection.ask(`DROP TABLE IF EXISTS ${table.name}`);
    await connection.ask(createdBy(table, isMysql));
    // PostgreSQL scans a table in the order in which its rows came.
    const own = rows.filter((row) => row.table === table.name);
    for (const { value } of own.toSorted((a, b) => (a.key < b.key ? -1 : 1))) {
      const values = Object.values(value).map(quoted).join(', ');
      const columns = Object.keys(value).join(', ');
      await connection.ask(`INSERT INTO ${table.name} (${columns}) VALUES (${values})`);
    }
  }
}

function drawRows(dice: Dice, { name, key, columns }: KnownTable): readonly StartRow[] {
  const rows = Array.from({ length: dice.draw(1, 4) }, (_, at): StartRow => {
    const value = Object.fromEntries(columns.map((column) => [column, drawValue(dice, column)]));
    const own = key.length > 0 ? key.map((column) => value[column]!) : [`~0.${at}`];
    return { ...placeOf(name, own), value, times: 1 };
  });
  return rows.filter((row, at) => rows.findIndex(({ key: same }) => same === row.key) === at);
}

/** Answers by value, and the rows of each in one order. */
const comparable = (trace: readonly string[]): string =>
  trace
    .map((token) => {
      const [who, answers] = token.split('=');
      if (!answers) return who;
      const rows = answers.split('|').map((row) => inWords(row.split(',').map(truthAsNumber)));
      return `${who}=${rows.sort().join('|')}`;
    })
    .join(' ');

const truthAsNumber = (text: string): string =>
  text === 'true' ? '1' : text === 'false' ? '0' : text;

const leftIn = (tables: readonly KnownTable[], rowsOf: (table: KnownTable) => readonly Cells[]) =>
  tables
    .map((table) => {
      const rows = rowsOf(table).map((row) => inWords(table.columns.map((each) => row[each])));
      return `${table.name}: ${rows.sort().join(' | ')}`;
    })
    .join('; ');

function playedHere(reading: Reading, config: Config, order: readonly number[]): string {
  const { trace, state } = play(begin(config), order);
  const rows = rowsLeft(state);
  const left = leftIn(reading.tables, ({ name }) =>
    rows.filter(({ table }) => table === name).map(({ value }) => value),
  );
  return `${comparable(trace)} | ${left}`;
}

async function playedThere(
  database: Database,
  consoles: readonly Connection[],
  reading: Reading,
  { level, system, script }: Config,
  order: readonly number[],
): Promise<string> {
  const [first] = consoles;
  await fill(first!, { ...reading, config: { ...reading.config, system } }, script!.rows);
  const terminals = reading.lines.map(
    (_, txn) => new PastedTerminal(reading, txn, consoles[txn]!, `${system} ${level}`),
  );
  const trace = await pressed(database, terminals, order);
  const rows = new Map<string, readonly Cells[]>();
  for (const { name } of reading.tables) {
    rows.set(name, (await first!.ask(`SELECT * FROM ${name}`)).rows as readonly Cells[]);
  }
  return `${comparable(trace)} | ${leftIn(reading.tables, ({ name }) => rows.get(name)!)}`;
}

/** `select *` names its columns, so that answers can be compared. */
function withColumns(reading: Reading, rows: readonly StartRow[]): Config {
  const { config, tables } = reading;
  const program = config.script!.program.map((lines) =>
    lines.map((line) =>
      line.map((statement) => {
        if (statement.kind !== 'select' || statement.keeps.kind !== 'columns') return statement;
        const { columns } = tables.find(({ name }) => name === statement.table)!;
        const all = columns.map((name) => ({ name, by: { kind: 'name', name } as const }));
        const keeps = { kind: 'columns', columns: statement.keeps.columns ?? all } as const;
        return { ...statement, keeps };
      }),
    ),
  );
  return { ...config, script: { ...config.script!, program, rows } };
}

/** Where two are set free together, a database may answer now so and now otherwise. */
const TRIES = 3;

/** Plays random pairs of pasted transactions at every level, and counts those that differ. */
export async function comparedPasted(
  database: Database,
  seed: number,
  runs: number,
): Promise<number> {
  const { system, version } = database;
  const consoles = await Promise.all([0, 1].map(() => database.connect()));
  const { levels } = systemOf(system)!;
  const same = new Map(levels.map(({ title }) => [title, 0]));
  for (let each = seed; each < seed + runs; each++) {
    const dice = diceOf(each);
    const text = drawPasted(dice, system !== 'postgresql-15');
    try {
      const reading = runToEnd(readingOf([text], system, levels[0]!.id));
      const rows = reading.tables.flatMap((table) => drawRows(dice, table));
      const lines = reading.lines.map(({ length }) => length);
      const order = drawOrder(dice, lines);
      for (const { id: level, title } of levels) {
        const config = { ...withColumns(reading, rows), level };
        const here = playedHere(reading, config, order);
        const there = new Set<string>();
        for (let left = TRIES; left > 0 && !there.has(here); left--) {
          there.add(await playedThere(database, consoles, reading, config, order));
        }
        if (there.has(here)) {
          same.set(title, same.get(title)! + 1);
          continue;
        }
        const digits = order.map((txn) => txn + 1).join('');
        const start = leftIn(reading.tables, ({ name }) =>
          rows.filter(({ table }) => table === name).map(({ value }) => value),
        );
        console.log(`${title}, pasted text of seed ${each}, order ${digits}, ${start}\n${text}`);
        console.log(`  there: ${[...there].join('\n     or: ')}\n  here:  ${here}`);
      }
    } catch (error) {
      if (!(error instanceof Misread)) throw error;
      console.log(`Pasted text of seed ${each} is not read: ${error.message}\n${text}`);
    }
  }
  for (const [title, count] of same) {
    console.log(`${version}, ${title}, pasted: ${count} of ${runs} the same`);
  }
  await Promise.all(consoles.map((each) => each.close()));
  return runs * levels.length - [...same.values()].reduce((sum, count) => sum + count, 0);
}
