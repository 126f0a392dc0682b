/** Records the leaves of PostgreSQL 15's B-tree indexes, on loopback. Run it with Node, as root. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { KEYS } from '../../keys.ts';
import { createKeys } from '../keys.ts';

const { instance: server, version } = await createTemplate();
await server.start();
await server.query('CREATE EXTENSION pageinspect');
await server.query('CREATE EXTENSION pgstattuple');

/** Fills an index with four keys to a page, and returns the keys of each leaf. */
async function recordLeaves(keys: readonly number[]) {
  await server.query('CREATE TABLE t (id int, key text COLLATE "C")');
  await server.query('ALTER TABLE t ALTER key SET STORAGE PLAIN');
  await server.query('CREATE INDEX i ON t (key) WITH (fillfactor = 100)');
  // Other leaves spend one slot on their upper bound. The row without an ID takes it in the last leaf.
  await server.query("INSERT INTO t VALUES (NULL, repeat('z', 1500))");
  await server.query(`INSERT INTO t SELECT id, rpad(lpad(id::text, 4, '0'), 1500, 'x')
    FROM unnest(ARRAY[${keys}]) id`);
  const leaves = await server.query(`SELECT string_agg(keys, ' | ' ORDER BY first) FROM (
    SELECT string_agg(id::text, ' ' ORDER BY id) AS keys, min(id) AS first
    FROM generate_series(1, pg_relpages('i')::int - 1) page,
      bt_page_stats('i', page) stats, bt_page_items('i', page) item, t
    WHERE stats.type = 'l' AND t.ctid = item.htid GROUP BY page) leaves`);
  await server.query('DROP TABLE t');
  return { keys: keys.join(' '), leaves };
}

/** Inserts a million UUIDs into a primary key with default settings. */
async function recordUuids(order: string, expression: string) {
  await server.query('CREATE TABLE t (id uuid PRIMARY KEY)');
  await server.query(`INSERT INTO t SELECT ${expression} FROM generate_series(1, 1000000) n`);
  const stats = await server.query(`SELECT row_to_json(s)::text FROM (
    SELECT tree_level, index_size, leaf_pages, avg_leaf_density FROM pgstatindex('t_pkey')) s`);
  await server.query('REINDEX INDEX t_pkey');
  const reindexed = await server.query("SELECT avg_leaf_density FROM pgstatindex('t_pkey')");
  await server.query('DROP TABLE t');
  return { order, ...JSON.parse(stats!), densityAfterReindex: Number(reindexed) };
}

const orders = Array.from({ length: 21 }, (_, seed) => createKeys(100, seed));
const small = [];
for (const keys of [KEYS.random, KEYS.increasing, ...orders]) small.push(await recordLeaves(keys));
writeRecording(new URL('../recordings/leaves.json', import.meta.url), version, small);
writeRecording(new URL('../recordings/uuids.json', import.meta.url), version, [
  await recordUuids('random', 'gen_random_uuid()'),
  await recordUuids('increasing', "lpad(to_hex(n), 32, '0')::uuid"),
]);
await server.stop('SIGINT');
