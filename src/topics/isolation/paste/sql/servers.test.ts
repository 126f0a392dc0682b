import { expect, test } from 'vitest';
import { runToEnd } from '#core/slices.ts';
import { createRowId } from '../../engine/queries.ts';
import { createInitialState, formatFinalRows, runInterleaving } from '../../engine/scheduler.ts';
import type { Cells } from '../../engine/values.ts';
import { compileSql } from './compile.ts';

const bookIfFree = (slot: number, guest: string) =>
  `insert into bookings (room_id, slot, guest) select 1, ${slot}, '${guest}' where not exists (select 1 from bookings where room_id = 1 and slot = ${slot});`;
const upsertCounter = (name: string, conflict: string) =>
  `insert into counters (name, n) values ('${name}', 1) ${conflict} n = counters.n + 1;`;
const ON_CONFLICT = 'on conflict (name) do update set';
const ON_DUPLICATE = 'on duplicate key update';

interface ObservedRun {
  readonly title: string;
  readonly systemAndLevel: string;
  /** The rows of the one table. */
  readonly rows: readonly Cells[];
  /** Statements of each transaction between `begin` and `commit`. */
  readonly txnSql: readonly [string, string];
  readonly order: string;
  readonly expected: string;
}

/**
 * Traces and final rows from real servers; `npm run test:databases` compares random texts with
 * them.
 */
const OBSERVED_RUNS: readonly ObservedRun[] = [
  {
    title: 'DO NOTHING aborts on a row updated since the snapshot',
    systemAndLevel: 'postgresql-15 repeatable-read',
    rows: [
      { name: 'bob', n: 9 },
      { name: 'cleo', n: 4 },
    ],
    txnSql: [
      `insert into counters (name, n) values ('cleo', 1) on conflict (name) do update set n = counters.n + 3;
select n from counters where name = 'cleo' for update;
update counters set n = :n + 1 where name = 'cleo';`,
      `insert into counters (name, n) values ('cleo', 1) on conflict do nothing;
update counters set n = 1 where name = 'ann' and n < 1;
-- if no row was updated
insert into counters (name, n) values ('cleo', 8);`,
    ],
    order: '11221212',
    expected: '1 1=7 2~ 1 1 2!serialize | counters: bob,9 | cleo,8',
  },
  {
    title: 'a blocked update skips rows inserted before its scan position',
    systemAndLevel: 'mysql-9 read-committed',
    rows: [{ name: 'cleo', on_call: true }],
    txnSql: [
      `update doctors set on_call = not on_call;
select name from doctors where on_call;
-- if there are two or more
update doctors set on_call = false where name = 'ann';`,
      "update doctors set on_call = not on_call;\ninsert into doctors (name, on_call) values ('ann', true);",
    ],
    order: '2112121',
    expected: '2 1~ 2 2 1 1=ann|cleo 1 1 | doctors: ann,false | cleo,true',
  },
  {
    title: 'InnoDB locks the rows that the subquery of an insert reads',
    systemAndLevel: 'mariadb-10.11 repeatable-read',
    rows: [{ room_id: 1, slot: 2, guest: 'ann' }],
    txnSql: [
      bookIfFree(1, 'bob'),
      "insert into bookings (room_id, slot, guest) values (1, 3, 'cleo');",
    ],
    order: '1212',
    expected: '1 2~ 1 2 2 | bookings: 1,1,bob | 1,2,ann | 1,3,cleo',
  },
  {
    title: 'an EXISTS subquery locks rows only up to its first match',
    systemAndLevel: 'mariadb-10.11 repeatable-read',
    rows: [
      { room_id: 1, slot: 1, guest: 'ann' },
      { room_id: 1, slot: 2, guest: 'ann' },
    ],
    txnSql: ["update bookings set guest = 'bob' where slot = 2;", bookIfFree(1, 'cleo')],
    order: '1212',
    expected: '1 2 1 2 | bookings: 1,1,ann | 1,2,bob',
  },
  {
    title: 'a subquery does not change the client’s row count',
    systemAndLevel: 'postgresql-15 read-committed',
    rows: [{ room_id: 2, slot: 1, guest: 'ann' }],
    txnSql: [
      `select guest from bookings where room_id = 1 and slot = 1;
-- if no rows
insert into bookings (room_id, slot, guest) values (1, 1, 'bob');
${bookIfFree(2, 'bob')}`,
      bookIfFree(3, 'cleo'),
    ],
    order: '111122',
    expected: '1=none 1 1 1 2 2 | bookings: 1,1,bob | 1,2,bob | 1,3,cleo | 2,1,ann',
  },
  {
    title: 'at read committed, InnoDB unlocks a non-matching row after a key lookup',
    systemAndLevel: 'mariadb-10.11 read-committed',
    rows: [{ id: 1, status: 'new', tries: 0 }],
    txnSql: [
      "update jobs set status = 'done' where id = 1 and status = 'taken';",
      'update jobs set tries = tries + 1 where id = 1;',
    ],
    order: '1212',
    expected: '1 2 1 2 | jobs: 1,new,1',
  },
  {
    title: 'an ordered scan waits for uncommitted deletes',
    systemAndLevel: 'mysql-9 read-uncommitted',
    rows: [
      { id: 1, status: 'new' },
      { id: 2, status: 'new' },
    ],
    txnSql: [
      'delete from jobs where id = 1;',
      "select id from jobs where status = 'new' order by id limit 1 for update;",
    ],
    order: '1212',
    expected: '1 2~ 1 2=2 2 | jobs: 2,new',
  },
  {
    title: 'InnoDB locks no gap at a row that is updated in place of an insert',
    systemAndLevel: 'mariadb-10.11 repeatable-read',
    rows: [{ name: 'bob', n: 1 }],
    txnSql: [upsertCounter('bob', ON_DUPLICATE), upsertCounter('ann', ON_DUPLICATE)],
    order: '1212',
    expected: '1 2 1 2 | counters: ann,1 | bob,2',
  },
  {
    title: 'MariaDB locks the row behind a range of keys',
    systemAndLevel: 'mariadb-10.11 repeatable-read',
    rows: [
      { id: 1, tries: 0 },
      { id: 3, tries: 0 },
    ],
    txnSql: [
      'update jobs set tries = tries + 1 where id between 1 and 2;',
      'update jobs set tries = 5 where id = 3;',
    ],
    order: '1212',
    expected: '1 2~ 1 2 2 | jobs: 1,1 | 3,5',
  },
  {
    title: 'MySQL locks only the gap before the row after a key range',
    systemAndLevel: 'mysql-9 repeatable-read',
    rows: [
      { id: 1, tries: 0 },
      { id: 3, tries: 0 },
    ],
    txnSql: [
      'update jobs set tries = tries + 1 where id between 1 and 2;',
      'update jobs set tries = 5 where id = 3;',
    ],
    order: '1212',
    expected: '1 2 1 2 | jobs: 1,1 | 3,5',
  },
  {
    title: 'DO NOTHING aborts on a row inserted since the snapshot',
    systemAndLevel: 'postgresql-15 repeatable-read',
    rows: [{ name: 'bob', n: 1 }],
    txnSql: [
      `select n from counters where name = 'ann';
insert into counters (name, n) values ('ann', 1) on conflict (name) do nothing;`,
      upsertCounter('ann', ON_CONFLICT),
    ],
    order: '12211',
    expected: '1=none 2 2 1!serialize | counters: ann,1 | bob,1',
  },
  {
    title: 'ON CONFLICT writes nothing to the index if the row exists',
    systemAndLevel: 'postgresql-15 serializable',
    rows: [
      { name: 'ann', n: 1 },
      { name: 'bob', n: 1 },
    ],
    txnSql: [
      `select count(*) from counters where n > 5;\n${upsertCounter('ann', ON_CONFLICT)}`,
      "update counters set n = 5 where name = 'bob';",
    ],
    order: '211212',
    expected: '2 1=0 1 2 1 | counters: ann,2 | bob,5',
  },
  {
    title: 'rows in the order of their key are read from the index, up to the limit',
    systemAndLevel: 'postgresql-15 serializable',
    rows: [
      { id: 1, status: 'new' },
      { id: 2, status: 'done' },
    ],
    txnSql: [
      `select id from jobs where status = 'new' order by id limit 1 for update;
update jobs set status = 'taken' where id = 1;`,
      'select status from jobs where id = 1;\ndelete from jobs where id = 2;',
    ],
    order: '2122111',
    expected: '2=new 1=1 2 2 1 1 | jobs: 1,taken',
  },
  {
    title: 'updating a reinserted row aborts if the snapshot has the deleted one',
    systemAndLevel: 'postgresql-15 repeatable-read',
    rows: [{ id: 1, stock: 4 }],
    txnSql: [
      `insert into products (id, stock) values (1, 2);
update products set stock = stock + 1 where id = 1;`,
      'delete from products where id = 1;',
    ],
    order: '21211',
    expected: '2 1~ 2 1 1!serialize | products: ',
  },
];

test.each(OBSERVED_RUNS)('$title', ({ systemAndLevel, rows, txnSql, order, expected }) => {
  const [system, level] = systemAndLevel.split(' ');
  const text = txnSql.map((lines) => `begin;\n${lines}\ncommit;`).join('\n');
  const { config, tables } = runToEnd(compileSql([text], system!, level!));
  const [{ name, key }] = tables as [(typeof tables)[0]];
  const start = rows.map((value, at) => {
    const values = key.length > 0 ? key.map((column) => value[column]!) : [`~0.${at}`];
    return { ...createRowId(name, values), value, times: 1 };
  });
  const { trace, state } = runInterleaving(
    createInitialState({ ...config, script: { ...config.script!, rows: start } }),
    [...order].map((digit) => Number(digit) - 1),
  );
  expect(`${trace.join(' ')} | ${formatFinalRows(state)}`).toBe(expected);
});
