import { DatabaseSync, type SQLInputValue } from 'node:sqlite';
import type { Chooser } from '#core/testing/random-runs.ts';

/** Random texts for the simulator's editor, and an interpreter that shares no code with it. */

/** Table with a key and a number. `keys` has two that may exist, and two that do not. */
export interface TestTable {
  readonly name: string;
  readonly key: string;
  readonly column: string;
  readonly keys: readonly string[];
}

/** Generates a transaction with one statement or condition per line. */
export function generateTransaction(
  { name: t, key: k, column: c, keys }: TestTable,
  hasRowLocks: boolean,
  { draw, pick }: Chooser,
): string {
  const number = () => pick([0, 40, 50, 60, 80, 100]);
  const key = () => keys[pick([0, 0, 0, 1, 1, 2])]!;
  const where = () =>
    pick([
      `${k} = ${key()}`,
      `${k} = ${key()}`,
      `${k} IN (${keys[0]}, ${keys[1]})`,
      `${c} ${pick(['>', '<=', '='])} ${number()}`,
      `${k} = ${key()} AND ${c} = ${number()}`,
    ]);
  const lock = () => (hasRowLocks ? pick(['', '', ' FOR UPDATE', ' FOR SHARE']) : '');
  const [values, conditions] = [[`${number()}`], [] as string[]];
  function read(): string {
    const [sql, name] = pick([
      [`${c} FROM ${t} WHERE ${k} = ${key()}${lock()}`, c],
      [`${c} AS old_${c} FROM ${t} WHERE ${k} = ${key()}`, `old_${c}`],
      [`${c} FROM ${t} WHERE ${where()} ORDER BY ${c} DESC, ${k} LIMIT 1`, c],
      [`count(*) AS total FROM ${t} WHERE ${where()}`, 'total'],
      [`max(${c}) AS top FROM ${t}`, 'top'],
      [`${k} FROM ${t} WHERE ${where()}${lock()}`, 'found'],
    ]);
    values.push(`:${name} + 10`);
    conditions.push(`${name} >= ${pick([1, 2, 50])}`, 'found = 0');
    return `SELECT ${sql};`;
  }
  function write(): string {
    const to = pick([...values, `${number()}`]);
    const insert = `INSERT INTO ${t} ${pick([`(${k}, ${c}) VALUES (${pick(keys)}, ${to})`, `(${c}, ${k}) VALUES (${to}, ${pick(keys)})`])}`;
    const guard = conditions.length > 0 && draw(4) === 0 ? `-- if ${pick(conditions)}:\n` : '';
    conditions.push(...(guard ? [] : ['changed = 0']));
    return `${guard}${pick([
      `UPDATE ${t} SET ${c} = ${to} WHERE ${where()}`,
      `UPDATE ${t} SET ${c} = ${to} WHERE ${k} = ${key()}`,
      `UPDATE ${t} SET ${c} = ${c} - 30 WHERE ${where()}`,
      `UPDATE ${t} SET ${c} = (SELECT ${c} FROM ${t} WHERE ${k} = ${key()}) WHERE ${where()}`,
      `DELETE FROM ${t} WHERE ${where()}`,
      insert,
      `${insert} ON CONFLICT (${k}) DO ${pick(['NOTHING', `UPDATE SET ${c} = ${to}`])}`,
    ])};`;
  }
  const body = pick([
    [read, write],
    [read, write],
    [write, read],
    [read, write, write],
    [read, read],
  ]);
  return ['BEGIN;', ...body.map((each) => each()), draw(12) ? 'COMMIT;' : 'ROLLBACK;'].join('\n');
}

/** Rewrites a generated transaction for MySQL or MariaDB. */
export const toInnodb = (text: string): string =>
  text
    .replaceAll('FOR SHARE', 'LOCK IN SHARE MODE')
    .replaceAll(/INSERT (.*) ON CONFLICT \S+ DO NOTHING/g, 'INSERT IGNORE $1')
    .replaceAll(/ON CONFLICT \S+ DO UPDATE SET/g, 'ON DUPLICATE KEY UPDATE');

type Row = Readonly<Record<string, unknown>>;

/** Formats rows regardless of their order. */
export const formatRows = (rows: readonly (readonly unknown[])[]): string =>
  rows
    .map((row) => row.join())
    .sort()
    .join('|');

/** Runs one transaction. Returns each statement's rows, `skipped` or `duplicate`; `null` unless it commits. */
function runTransaction(
  database: DatabaseSync,
  text: string,
  abortsOnDuplicate: boolean,
): readonly string[] | null {
  const variables: Record<string, unknown> = {};
  const results: string[] = [];
  const bind = (sql: string) =>
    sql.replaceAll(/:(\w+)/g, (_, name: string) => `(${variables[name] ?? null})`);
  let holds = true;
  for (const line of text.split('\n').slice(1)) {
    const [, name, sign, bound] = /^-- if (\w+) (\S+) (\d+):$/.exec(line) ?? [];
    if (name) {
      holds = database.prepare(bind(`SELECT :${name} ${sign} ${bound} AS ok`)).get()!.ok === 1;
      continue;
    }
    if (!holds) results.push('skipped');
    else if (line.startsWith('ROLLBACK')) return null;
    else if (line.startsWith('SELECT')) {
      const rows = database.prepare(bind(line.replace(/ FOR \w+/, ''))).all();
      Object.assign(variables, rows[0], { found: rows.length });
      // One row with NULL is another result than no row, except for an aggregate.
      const isNull = rows.length === 1 && !line.includes('max(');
      results.push(formatRows(rows.map(Object.values)) || (isNull ? 'null' : ''));
    } else {
      try {
        if (line !== 'COMMIT;') variables.changed = database.prepare(bind(line)).run().changes;
        results.push('');
      } catch (error) {
        if (!/UNIQUE constraint/.test(String(error))) throw error;
        if (abortsOnDuplicate) return null;
        variables.changed = 0;
        results.push('duplicate');
      }
    }
    holds = true;
  }
  return results;
}

/** Runs the texts one after the other on SQLite, and returns their results and the final rows. */
export function runOnSqlite(
  { name, key, column }: TestTable,
  rows: readonly Row[],
  texts: readonly string[],
  abortsOnDuplicate: boolean,
): { readonly results: readonly (readonly string[] | null)[]; readonly rows: string } {
  const database = new DatabaseSync(':memory:');
  database.exec(`CREATE TABLE ${name} (${key} PRIMARY KEY, ${column})`);
  const insert = database.prepare(`INSERT INTO ${name} VALUES (?, ?)`);
  for (const row of rows)
    insert.run(...([row[key] ?? null, row[column] ?? null] as SQLInputValue[]));
  const results = texts.map((text) => runTransaction(database, text, abortsOnDuplicate));
  const final = database.prepare(`SELECT * FROM ${name}`).all();
  database.close();
  return { results, rows: formatRows(final.map(Object.values)) };
}
