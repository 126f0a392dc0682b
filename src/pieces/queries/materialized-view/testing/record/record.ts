/** Records the figure's statements in ClickHouse. Pass a directory with `chdb`. */
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { BLOCKS, DASHBOARD_SQL, getPackage, VIEW_SQL } from '../../engine.ts';

const { exports: chdb, version } = loadReference<{
  Session: new () => { query(sql: string, format: string): string; cleanup(): void };
}>('chdb');
const session = new chdb.Session();
const query = (sql: string): string[] =>
  session.query(sql, 'TSV').trim().replaceAll('\t', ',').split('\n').sort();
const insert = (block: number): string =>
  `INSERT INTO downloads VALUES ${BLOCKS[block]!.map((id) => `(${id}, '${getPackage(id)}')`)}`;

query('CREATE TABLE downloads (id UInt32, package String) ENGINE = MergeTree ORDER BY id');
query(
  'CREATE TABLE totals (package String, n UInt64) ENGINE = SummingMergeTree ORDER BY package SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1',
);
query(VIEW_SQL.join(' '));
const runs = Object.entries({
  first: [insert(0)],
  second: [insert(1)],
  end: ['DELETE FROM downloads WHERE id = 6'],
  repaired: [
    'TRUNCATE TABLE totals',
    'INSERT INTO totals SELECT package, count() FROM downloads GROUP BY package',
  ],
}).map(([frame, statements]) => {
  for (const statement of statements) query(statement);
  return {
    frame,
    source: query('SELECT id FROM downloads'),
    totals: query('SELECT * FROM totals'),
    dashboard: query(DASHBOARD_SQL.join(' ')),
  };
});
const server = `ClickHouse ${query('SELECT version()')}, ${version}`;
session.cleanup();
writeRecording(new URL('../recordings/clickhouse.json', import.meta.url), server, runs);
