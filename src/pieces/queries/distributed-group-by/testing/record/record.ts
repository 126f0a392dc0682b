/** Records DuckDB's answers for random tables and the figure's. Pass a directory with `@duckdb/node-api`. */
import { createDraw } from '#core/random.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { listRows } from '../../model.ts';

interface Connection {
  runAndReadAll(sql: string): Promise<{ getRowsJS(): unknown[][] }>;
}
const { exports: duckdb, version } = loadReference<{
  DuckDBConnection: { create(): Promise<Connection> };
}>('@duckdb/node-api');
const connection = await duckdb.DuckDBConnection.create();
const query = async (sql: string) => (await connection.runAndReadAll(sql)).getRowsJS();

const EXACT = 'SELECT key, count(*)::INT n FROM t GROUP BY key ORDER BY n DESC, key';
const limitWorkers = (limit: number) => `
  SELECT key, sum(partial)::INT n FROM (
    SELECT key, count(*) partial FROM t GROUP BY worker, key
    QUALIFY row_number() OVER (PARTITION BY worker ORDER BY count(*) DESC, key) <= ${limit}
  ) GROUP BY key ORDER BY n DESC, key LIMIT 1`;

const draw = createDraw(1);
const tables = Array.from({ length: 40 }, () =>
  [0, 1, 2].map(() => Array.from({ length: 20 }, () => draw(7))),
);
const runs = [];
for (const rows of [...tables, listRows(0), listRows(20)]) {
  const values = rows.flatMap((keys, worker) => keys.map((key) => `(${worker}, ${key})`));
  await query(`CREATE OR REPLACE TABLE t AS FROM (VALUES ${values.join()}) v(worker, key)`);
  const [exact] = await query(`${EXACT} LIMIT 1`);
  const topThree = await query(`${EXACT} LIMIT 3`);
  const [top1] = await query(limitWorkers(1));
  const [top2] = await query(limitWorkers(2));
  runs.push({ rows, exact, top1, top2, topThree });
}
writeRecording(new URL('../recordings/duckdb.json', import.meta.url), version, runs);
