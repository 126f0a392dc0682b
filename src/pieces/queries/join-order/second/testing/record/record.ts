/** Records join orders and row counts of PostgreSQL 15, on loopback. Run it with Node, as root. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { CATEGORY_COUNTS, TABLES } from '../../model.ts';

interface PlanNode {
  readonly 'Relation Name'?: string;
  readonly 'Join Type'?: string;
  readonly 'Plan Rows': number;
  readonly 'Actual Rows': number;
  readonly Plans?: readonly PlanNode[];
}

const { instance: server, version } = await createTemplate();
await server.start();
const session = server.connect();

const flatten = (node: PlanNode): PlanNode[] => [node, ...(node.Plans ?? []).flatMap(flatten)];

/** Runs the query with its joins written in the given order, and summarizes the plan. */
async function explain(tables: readonly string[], condition: string, canReorder: boolean) {
  await session.unsafe(`SET join_collapse_limit = ${canReorder ? 'DEFAULT' : 1}`);
  const joins = tables.map((table) => `JOIN ${table} ON ${table}.id = ${table}_id`).join(' ');
  const [row] = await session.unsafe(
    `EXPLAIN (ANALYZE, FORMAT JSON) SELECT * FROM orders ${joins} WHERE ${condition}`,
  );
  const nodes = flatten(row!['QUERY PLAN'][0].Plan);
  const [result, intermediate] = nodes.filter((node) => node['Join Type']);
  const scans = flatten(intermediate!).filter((node) => node['Relation Name']);
  const filtered = scans.find((node) => node['Relation Name'] !== 'orders');
  const getRows = (field: 'Plan Rows' | 'Actual Rows') => ({
    filtered: filtered![field],
    intermediate: intermediate![field],
    result: result![field],
  });
  return {
    firstJoin: scans.map((node) => node['Relation Name']).sort(),
    estimated: getRows('Plan Rows'),
    actual: getRows('Actual Rows'),
  };
}

const runs = [];
for (const categories of CATEGORY_COUNTS) {
  for (const hasStatistics of [false, true]) {
    for (const statement of [
      'DROP TABLE IF EXISTS customers, products, orders',
      'CREATE TABLE customers AS SELECT id, id % 5 city, id % 5 country FROM generate_series(0, 99) id',
      `CREATE TABLE products AS SELECT id, id % ${categories} category FROM generate_series(0, 99) id`,
      'CREATE TABLE orders AS SELECT c.id customers_id, p.id products_id FROM customers c, products p',
    ])
      await session.unsafe(statement);
    if (hasStatistics)
      await session.unsafe('CREATE STATISTICS s (dependencies) ON city, country FROM customers');
    await session.unsafe('ANALYZE customers, products, orders');
    for (const hasCountry of [true, false]) {
      const condition = `city = 0 AND category = 0${hasCountry ? ' AND country = 0' : ''}`;
      runs.push({
        query: { hasCountry, hasStatistics, categories },
        chosen: (await explain(TABLES, condition, true)).firstJoin,
        plans: [
          await explain(TABLES, condition, false),
          await explain(TABLES.toReversed(), condition, false),
        ],
      });
    }
  }
}
await session.end();
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
