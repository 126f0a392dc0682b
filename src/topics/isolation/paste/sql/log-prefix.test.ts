import { describe, expect, test } from 'vitest';
import { getConfirmedAnswer, inTransaction } from '../testing/answers.ts';
import { splitStatements } from './split-statements.ts';

const BODY = '(UPDATE b SET v = 5 WHERE id = 1 RETURNING id)';
const READ = 'SELECT * FROM a WHERE id = 1 FOR UPDATE';
const WRITE = 'UPDATE a SET n = n + 1 WHERE id = 1';

const listSql = (text: string): readonly string[] =>
  splitStatements(text).statements.map(({ sql }) => sql);

describe.each([
  '',
  '\t',
  'BEGIN; ',
  'Hibernate: ',
  '2026-06-11 18:40:02.101 UTC [2213] LOG:  statement: ',
  '  Order Load (0.4ms)  ',
  '18:40:02 ',
  'shop=*# ',
  'mysql> ',
  'shop=# SELECT n FROM a WHERE id = 1;\n',
])('a common table expression after %j', (prefix) => {
  test.each([
    `WITH x AS ${BODY} ${READ}`,
    `WITH RECURSIVE x AS ${BODY} ${READ}`,
    `WITH "x" AS ${BODY} ${READ}`,
    `WITH "changed rows" AS ${BODY} ${READ}`,
    `WITH \`changed rows\` AS ${BODY} ${READ}`,
    `WITH x ("id") AS ${BODY} ${READ}`,
    `WITH x(id) AS MATERIALIZED ${BODY} ${READ}`,
    `WITH x AS ${BODY}, y AS (SELECT 1) ${READ}`,
    `WITH x AS (\n  UPDATE b SET v = 5 RETURNING id\n) ${READ}`,
    `WITH x AS (\n  SELECT id FROM b\n) ${WRITE}`,
    `WITH\n  x AS ${BODY} ${READ}`,
    `WITH RECURSIVE\n  x AS ${BODY} ${READ}`,
  ])('is refused: %j', async (sql) => {
    const { facts } = await getConfirmedAnswer(inTransaction(`${prefix}${sql};`, `${WRITE};`));
    expect(facts.refusal).toContain('WITH (a common table expression)');
  });
});

test.each([
  'INSERT INTO t\n(a, b) SELECT a, b FROM u',
  'INSERT INTO t (a,\nb) SELECT a, b FROM u',
  'INSERT INTO\nt (a, b) SELECT a, b FROM u',
  'INSERT\nINTO t (a, b) SELECT a, b FROM u',
  'REPLACE INTO t (a, b) SELECT a, b FROM u',
  'CREATE TABLE t (a int) SELECT a FROM u',
  'EXPLAIN (ANALYZE) UPDATE t SET a = 1',
  "UPDATE t\nSET note = 'todo: update it' WHERE id = 1",
  "UPDATE t SET a = 1,\nnote = 'todo: update it' WHERE id = 1",
  "INSERT INTO t (note)\nVALUES ('todo: update it')",
  "SELECT a FROM t\nWHERE note = 'next: commit'",
  "UPDATE t SET note = note\n|| 'todo: update it'",
  'SELECT a FROM t\nWHERE day < :end',
  'SELECT a FROM t\nWHERE (id = 1) LOCK IN SHARE MODE',
  'SELECT a FROM t\nWHERE id = 1 FOR\tUPDATE',
  'UPDATE t SET a = CASE WHEN a > 0 THEN 1\nELSE (a + 1) END',
  "SELECT a FROM t WHERE\ndata->>'kind' = 'x'",
])('no part of %j is taken for a prefix', (sql) => {
  expect(listSql(`${sql};`)).toEqual([sql]);
  expect(listSql(`BEGIN; ${sql};`)).toEqual(['BEGIN', sql]);
  expect(listSql(`query: ${sql};`)).toEqual([sql]);
});

test.each([
  [`BEGIN;\t${WRITE};`, ['BEGIN', WRITE]],
  ['BEGIN; -- next: update the row', ['BEGIN']],
  ["BEGIN; UPDATE t SET a = 'x: update';", ['BEGIN', "UPDATE t SET a = 'x: update'"]],
  ["RAISE EXCEPTION 'error: update failed';", ['rollback']],
  [`app WITH x AS ${BODY} ${READ};`, [`WITH x AS ${BODY} ${READ}`]],
  ['n = SELECT n FROM a WHERE day < :end;', ['SELECT n FROM a WHERE day < :end']],
])('%j keeps its statements', (text, statements) => {
  expect(listSql(text)).toEqual(statements);
});

test('a condition on the line of its statement is kept', () => {
  const inline = splitStatements(`${READ};\nif n > 0: ${WRITE};\nelse: ROLLBACK;`);
  const above = splitStatements(`${READ};\nif n > 0:\n${WRITE};\nelse:\nROLLBACK;`);
  const [actual, expected] = [inline, above].map(({ statements }) =>
    statements.map(({ sql, condition }) => [sql, condition]),
  );
  expect(actual).toEqual(expected);
});

test.each([
  '(0.000) ',
  '1) ',
  '2026-06-11 18:40:02.101 ',
  '  Order Load (0.4ms)  ',
  '  Release Load (0.4ms)  ',
  'D, [2026-06-11T18:40:02 #7] DEBUG -- :   Call Load (0.4ms)  ',
  'order-service [main] ',
  'execute <unnamed>: ',
  'From the log: ',
  "And here's the query: ",
  'With autocommit (the default): ',
  'If I run this: ',
])('%j is a prefix, also after a statement without a semicolon', (prefix) => {
  expect(listSql(`${prefix}${READ}\n${prefix}${WRITE}`)).toEqual([READ, WRITE]);
});

test.each([
  ['shop=#', 'shop-#'],
  ['shop=*#', 'shop-*#'],
  ['shop=>', 'shop->'],
  ['order-db=*>', 'order-db-*>'],
  ['mysql>', '    ->'],
])('after the prompt %j, the prompt %j continues the statement', (first, further) => {
  const text = `${first} UPDATE a\n${further} SET n = 6\n${further} WHERE id = 1;\n${first} ${READ};`;
  expect(listSql(text).map((sql) => sql.replaceAll(/\s+/g, ' '))).toEqual([
    'UPDATE a SET n = 6 WHERE id = 1',
    READ,
  ]);
});
