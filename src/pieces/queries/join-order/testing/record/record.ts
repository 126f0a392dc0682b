/** Records join orders and row counts of PostgreSQL 15, on loopback. Run it as root. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';

interface PlanNode {
  readonly 'Join Type'?: string;
  readonly 'Plan Rows': number;
  readonly 'Actual Rows': number;
  readonly Plans?: readonly PlanNode[];
}
const JOINS = ['JOIN customers USING (customer_id)', 'JOIN products USING (product_id)'];

const { instance: server, version } = await createTemplate();
await server.start();
const session = server.connect();
const flatten = (node: PlanNode): PlanNode[] => [node, ...(node.Plans ?? []).flatMap(flatten)];
const nameZero = (number: string, name: string): string =>
  `coalesce(nullif(${number}, 0)::text, '${name}')`;
const namePlace = (name: string): string => nameZero('i / 40 % 20', name);

async function explain(
  joins: readonly string[],
  filter: string,
  canReorder: boolean,
): Promise<object> {
  await session.unsafe(`SET join_collapse_limit = ${canReorder ? 'DEFAULT' : 1}`);
  const [row] = await session.unsafe(
    `EXPLAIN (ANALYZE, FORMAT JSON) SELECT * FROM orders ${joins.join(' ')} WHERE ${filter}`,
  );
  const [last, first] = flatten(row!['QUERY PLAN'][0].Plan).filter((node) => node['Join Type']);
  return {
    estimated: first!['Plan Rows'],
    actual: first!['Actual Rows'],
    result: last!['Actual Rows'],
  };
}

for (const statement of [
  'SET default_statistics_target = 2000',
  'SET max_parallel_workers_per_gather = 0',
  `CREATE TABLE customers AS SELECT i customer_id, ${namePlace('Rome')} city, ${namePlace('Lazio')} region, ${namePlace('Italy')} country FROM generate_series(0, 7999) i`,
  `CREATE TABLE products AS SELECT i product_id, ${nameZero('i', 'kite')} AS name FROM generate_series(0, 1999) i`,
  'CREATE TABLE orders AS SELECT i id, i / 50 customer_id, i % 2000 product_id FROM generate_series(0, 399999) i',
  'ALTER TABLE customers ADD PRIMARY KEY (customer_id)',
  'ALTER TABLE products ADD PRIMARY KEY (product_id)',
  'CREATE INDEX ON orders (customer_id)',
  'CREATE INDEX ON orders (product_id)',
])
  await session.unsafe(statement);

const runs: object[] = [];
for (const hasStatistics of [false, true]) {
  if (hasStatistics)
    await session.unsafe(
      'CREATE STATISTICS places (dependencies) ON city, region, country FROM customers',
    );
  await session.unsafe('ANALYZE customers, products, orders');
  for (const hasExtraFilters of [false, true]) {
    const filter = `name = 'kite' AND city = 'Rome'${hasExtraFilters ? " AND region = 'Lazio' AND country = 'Italy'" : ''}`;
    runs.push({
      config: { hasExtraFilters, hasStatistics },
      chosen: await explain(JOINS, filter, true),
      plans: [
        await explain(JOINS, filter, false),
        await explain(JOINS.toReversed(), filter, false),
      ],
    });
  }
}
await session.end();
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
