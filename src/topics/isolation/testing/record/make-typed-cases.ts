/** Sends the editor's test cases to real databases, and stores what these answer. */
import { saveRecording } from '#core/testing/recorded.ts';
import {
  type Connection,
  type Database,
  TransactionAborted,
} from '#core/testing/servers/servers.ts';
import { CASES, TABLES, type TypedCase } from '../../paste/sql/typed/testing/cases.ts';
import {
  RECORDING,
  type RecordedCase,
  type Recording,
} from '../../paste/sql/typed/testing/recorded.ts';
import { runSchedule, Terminal } from './consoles.ts';
import { duckdb } from './duckdb.ts';
import { mariadb, mysql } from './innodb.ts';
import { postgresql } from './postgresql.ts';
import { sqlite } from './sqlite.ts';

const TYPES: Readonly<Record<string, string>> = {
  string: 'varchar(20)',
  number: 'integer',
  boolean: 'boolean',
};

const formatValue = (value: unknown): string =>
  typeof value === 'boolean' ? String(Number(value)) : String(value ?? '');
const formatRows = (rows: readonly object[]): string =>
  rows
    .map((row) => Object.values(row).map(formatValue).join())
    .sort()
    .join('|');

/** Sends every line of a text, also after an error, as a reader would in the database's console. */
class Console extends Terminal {
  readonly errors: string[] = [];
  readonly #lines: string[];
  readonly #variables: Record<string, unknown> = {};

  constructor(txn: number, connection: Connection, text: string) {
    super(txn, connection, 'as written');
    this.#lines = text.split('\n').map((line) => line.replace(/;$/, ''));
  }

  /** The statements up to the first query go with it. */
  protected async send(): Promise<string> {
    let failure = '';
    while (/^(?:begin|start|set|alter|create)/i.test(this.#lines[0]!)) {
      const result = await this.#execute(this.#lines.shift()!);
      failure ||= result;
    }
    const [, name] = /^-- if (\w+) = 0:$/.exec(this.#lines[0]!) ?? [];
    const sql = this.#lines.splice(0, name ? 2 : 1).at(-1)!;
    const result = name && this.#variables[name] !== 0 ? '-' : await this.#execute(sql);
    this.isEnded = this.#lines.length === 0;
    return failure || result;
  }

  async #execute(sql: string): Promise<string> {
    const bound = sql.replace(/:(\w+)/, (_, name: string) => String(this.#variables[name]));
    try {
      const { rows, changed } = await this.connection.query(bound);
      const isRead = /^select.* from /i.test(sql);
      Object.assign(this.#variables, isRead ? { ...rows[0], found: rows.length } : { changed });
      return isRead ? `=${formatRows(rows)}` : '';
    } catch (error) {
      this.#variables.changed = 0;
      if (error instanceof TransactionAborted) return `!${error.reason}`;
      const { sqlMessage, message } = error as Error & { sqlMessage?: string };
      this.errors.push((sqlMessage ?? message).split('\n')[0]!);
      return '!error';
    }
  }
}

async function createTables(connection: Connection): Promise<void> {
  for (const [name, rows] of Object.entries(TABLES)) {
    const columns = Object.entries(rows[0]!).map(
      ([column, value], i) =>
        `${column} ${TYPES[typeof value]}${i === 0 ? ' NOT NULL PRIMARY KEY' : ''}`,
    );
    await connection.query(`DROP TABLE IF EXISTS ${name}`);
    await connection.query(`CREATE TABLE ${name} (${columns.join(', ')})`);
    for (const row of rows) {
      const values = JSON.stringify(Object.values(row)).slice(1, -1).replaceAll('"', "'");
      await connection.query(`INSERT INTO ${name} VALUES (${values})`);
    }
  }
}

async function recordCase(database: Database, { texts, order }: TypedCase): Promise<RecordedCase> {
  const monitor = await database.connect();
  await createTables(monitor);
  const connections = await Promise.all(texts.map(() => database.connect()));
  const consoles = texts.map((text, txn) => new Console(txn, connections[txn]!, text));
  const schedule = [...order].map((digit) => Number(digit) - 1);
  const trace = await runSchedule(database, consoles, schedule);
  await Promise.all(connections.map((connection) => connection.close()));
  const rows: Record<string, string> = {};
  for (const name of Object.keys(TABLES))
    rows[name] = formatRows((await monitor.query(`SELECT * FROM ${name}`)).rows);
  await monitor.close();
  return { trace, errors: consoles.flatMap(({ errors }) => errors), rows };
}

const recording: Record<string, Recording[string]> = {};
for (const server of [postgresql, mariadb, mysql, sqlite, duckdb]) {
  const reason = server.getSkipReason();
  if (reason) throw new Error(`Cannot start ${server.title}: ${reason}.`);
  const database = await server.start();
  const cases: Record<string, RecordedCase> = {};
  for (const [name, each] of Object.entries(CASES)) cases[name] = await recordCase(database, each);
  recording[database.system] = { version: database.version, cases };
  console.log(`${database.version}: ${Object.keys(cases).length} cases`);
  await database.stop();
}
saveRecording(RECORDING, JSON.stringify(recording));
