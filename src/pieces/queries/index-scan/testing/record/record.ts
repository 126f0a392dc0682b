/** Records the costs and choices of PostgreSQL 15's planner, on loopback. Run it with Node, as root. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { COLUMNS, MATCH_COUNTS, PLANS, type Plan, RANDOM_PAGE_COSTS } from '../../model.ts';

const SETTINGS: Readonly<Record<Plan, string>> = {
  sequential: 'enable_seqscan',
  index: 'enable_indexscan',
  bitmap: 'enable_bitmapscan',
};

const { instance: server, version } = await createTemplate();
await server.start();
const session = server.connect();
for (const statement of [
  'CREATE TABLE t AS SELECT i id, i * 7919 % 100000 price, i pad FROM generate_series(0, 99999) i',
  'CREATE INDEX ON t (id)',
  'CREATE INDEX ON t (price)',
  'SET max_parallel_workers_per_gather = 0',
  // With this target, ANALYZE reads every row, so the statistics are repeatable.
  'SET default_statistics_target = 400',
  'VACUUM ANALYZE t',
])
  await session.unsafe(statement);

async function explain(query: string, allowed: readonly Plan[]) {
  for (const plan of PLANS)
    await session.unsafe(`SET ${SETTINGS[plan]} = ${allowed.includes(plan)}`);
  const [row] = await session.unsafe(`EXPLAIN (ANALYZE, FORMAT JSON) ${query}`);
  return row!['QUERY PLAN'][0].Plan;
}

const runs = [];
for (const column of COLUMNS) {
  for (const matches of MATCH_COUNTS) {
    for (const randomPageCost of RANDOM_PAGE_COSTS) {
      await session.unsafe(`SET random_page_cost = ${randomPageCost}`);
      const query = `SELECT * FROM t WHERE ${column} < ${matches}`;
      const chosen = await explain(query, PLANS);
      const costs: Partial<Record<Plan, number>> = {};
      for (const plan of PLANS) costs[plan] = (await explain(query, [plan]))['Total Cost'];
      runs.push({
        query: { column, matches, randomPageCost },
        estimatedRows: chosen['Plan Rows'],
        costs,
        chosen: chosen['Node Type'],
        pages: (await explain(query, ['bitmap']))['Exact Heap Blocks'],
      });
    }
  }
}
await session.end();
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
