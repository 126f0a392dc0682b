/** Records both tables after random statements in ClickHouse. Pass a directory with `chdb`. */
import { createDraw } from '#core/random.ts';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { viewEngine } from '../../engine.ts';
import { BLOCKS, DELETED_ID, getPackage, type Tables } from '../../model.ts';

const { exports: chdb, version } = loadReference<{
  Session: new () => { query(sql: string, format: string): string; cleanup(): void };
}>('chdb');
const session = new chdb.Session();
const query = (sql: string) => session.query(sql, 'TSV').trim();

const COUNT = 'SELECT package, count() AS n FROM downloads GROUP BY package';
const NO_MERGES = 'SETTINGS max_bytes_to_merge_at_max_space_in_pool = 1';

function listStatements({ inserted }: Tables) {
  const rows = BLOCKS[inserted - 1]?.map((id) => `(${id}, '${getPackage(id)}')`);
  const insert = `INSERT INTO downloads VALUES ${rows?.join()}`;
  return {
    insert,
    retry: insert,
    create: `CREATE MATERIALIZED VIEW counter TO totals AS ${COUNT}`,
    mergeSource: 'OPTIMIZE TABLE downloads FINAL',
    mergeTarget: 'OPTIMIZE TABLE totals FINAL',
    delete: `DELETE FROM downloads WHERE id = ${DELETED_ID}`,
    backfill: `INSERT INTO totals ${COUNT}`,
    truncate: 'TRUNCATE TABLE totals',
  };
}

const readParts = (table: string, row: string) =>
  query(`SELECT arrayStringConcat(arraySort(groupArray(${row})), ' ') FROM ${table} GROUP BY _part`)
    .split('\n')
    .filter(Boolean)
    .sort();

const draw = createDraw(1);
const runs = Array.from({ length: 20 }, (_, i) => {
  const engine = i < 17 ? 'ReplacingMergeTree' : 'Null';
  for (const table of ['counter', 'downloads', 'totals']) query(`DROP TABLE IF EXISTS ${table}`);
  const order = engine === 'Null' ? '' : `ORDER BY id ${NO_MERGES}`;
  query(`CREATE TABLE downloads (id UInt32, package String) ENGINE = ${engine} ${order}`);
  query(
    `CREATE TABLE totals (package String, n UInt64) ENGINE = SummingMergeTree ORDER BY package ${NO_MERGES}`,
  );
  // The simulation only chooses the statements. All recorded rows come from ClickHouse.
  let tables = viewEngine.init({ engine }, 1);
  const steps = Array.from({ length: 20 }, () => {
    const actions = viewEngine.enabled(tables);
    const action = actions[draw(actions.length)]!;
    tables = viewEngine.step(tables, action).state;
    query(listStatements(tables)[action.type]);
    const downloads =
      engine === 'Null' ? [] : readParts('downloads', 'concat(toString(id), package)');
    return [action.type, downloads, readParts('totals', "concat(package, ':', toString(n))")];
  });
  return { engine, steps };
});
const server = `ClickHouse ${query('SELECT version()')}, ${version}`;
session.cleanup();
writeRecording(new URL('../recordings/clickhouse.json', import.meta.url), server, runs);
