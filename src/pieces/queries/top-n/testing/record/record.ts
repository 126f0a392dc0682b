/** Records the row groups that DuckDB scans for Top-N queries. Pass a directory with `@duckdb/node-api`. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';

const GROUP_SIZE = 122_880;
const GROUP_COUNT = 25;
/** The value of a row in each table, as an expression of its `id`. */
const TABLES = {
  random1: 'hash(id) % 1000000000',
  random2: 'hash(id + 10000000) % 1000000000',
  time: '100 * id + hash(id) % 3000000',
  falling: '400000000 - 100 * id',
  rising: '100 * id',
  wave: 'round(1000000 * sin(id / 90000)) * 10000000 + id',
};
const QUERIES = [
  { k: 3, where: 'true' },
  { k: 10, where: 'true' },
  { k: 3, where: 'id%1000=3' },
  { k: 3, where: 'id%100000=3' },
];

interface Connection {
  runAndReadAll(sql: string): Promise<{ getRowsJS(): unknown[][] }>;
}
const { exports: duckdb } = loadReference<{
  version(): string;
  DuckDBConnection: { create(): Promise<Connection> };
}>('@duckdb/node-api');
const connection = await duckdb.DuckDBConnection.create();
const query = async (sql: string) => (await connection.runAndReadAll(sql)).getRowsJS();

async function aggregateGroups(aggregate: string): Promise<unknown[]> {
  const rows = await query(`SELECT id // ${GROUP_SIZE}, ${aggregate} FROM t GROUP BY 1 ORDER BY 1`);
  return rows.map(([, value]) => value);
}

const folder = mkdtempSync(join(tmpdir(), 'lockstep-duckdb-'));
process.on('exit', () => rmSync(folder, { recursive: true }));
await query(`SET threads = 1; ATTACH '${join(folder, 'top.db')}' AS top; USE top`);

const runs = [];
for (const [data, value] of Object.entries(TABLES)) {
  const ids = `range(${GROUP_SIZE * GROUP_COUNT}) ids(id)`;
  await query(
    `CREATE OR REPLACE TABLE t AS SELECT id, (${value})::BIGINT v FROM ${ids}; CHECKPOINT`,
  );
  const max = await aggregateGroups('max(v)::DOUBLE');
  for (const { k, where } of QUERIES) {
    const profile = await query(
      `EXPLAIN (ANALYZE, FORMAT JSON) SELECT v FROM t WHERE ${where} ORDER BY v DESC LIMIT ${k}`,
    );
    const read = Number(/row_groups_scanned": (\d+)/.exec(String(profile))![1]);
    const best = await aggregateGroups(`max(v::DOUBLE, ${k}) FILTER (${where})`);
    runs.push({ data, k, where, read, max, best });
  }
}
writeRecording(
  new URL('../recordings/duckdb.json', import.meta.url),
  `DuckDB ${duckdb.version().slice(1)}`,
  runs,
);
