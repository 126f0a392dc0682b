import { expect, test } from 'vitest';
import { runToEnd } from '../../../lab/slices.ts';
import { begin, leftOf, play } from '../engine/play.ts';
import { placeOf } from '../engine/queries.ts';
import type { Cells } from '../engine/values.ts';
import { readingOf } from './reading.ts';

const bookIfFree = (slot: number, guest: string) =>
  `insert into bookings (room_id, slot, guest) select 1, ${slot}, '${guest}' where not exists (select 1 from bookings where room_id = 1 and slot = ${slot});`;
const count = (name: string, conflict: string) =>
  `insert into counters (name, n) values ('${name}', 1) ${conflict} n = counters.n + 1;`;
const ON_CONFLICT = 'on conflict (name) do update set';
const ON_DUPLICATE = 'on duplicate key update';

interface Seen {
  readonly rule: string;
  readonly place: string;
  /** The rows of the one table. */
  readonly rows: readonly Cells[];
  /** What each console sends between `begin` and `commit`. */
  readonly sent: readonly [string, string];
  readonly order: string;
  readonly seen: string;
}

/** What the servers showed and left; `npm run test:databases` compares random texts with them. */
const SEEN: readonly Seen[] = [
  {
    rule: 'an insert that gives way to a row which has changed since the snapshot is an error',
    place: 'postgresql-15 repeatable-read',
    rows: [
      { name: 'bob', n: 9 },
      { name: 'cleo', n: 4 },
    ],
    sent: [
      `insert into counters (name, n) values ('cleo', 1) on conflict (name) do update set n = counters.n + 3;
select n from counters where name = 'cleo' for update;
update counters set n = :n + 1 where name = 'cleo';`,
      `insert into counters (name, n) values ('cleo', 1) on conflict do nothing;
update counters set n = 1 where name = 'ann' and n < 1;
-- if no row was updated
insert into counters (name, n) values ('cleo', 8);`,
    ],
    order: '11221212',
    seen: '1 1=7 2~ 1 1 2!serialize | counters: bob,9 | cleo,8',
  },
  {
    rule: 'a change that waits at a row does not visit what is added before it',
    place: 'mysql-9 read-committed',
    rows: [{ name: 'cleo', on_call: true }],
    sent: [
      `update doctors set on_call = not on_call;
select name from doctors where on_call;
-- if there are two or more
update doctors set on_call = false where name = 'ann';`,
      "update doctors set on_call = not on_call;\ninsert into doctors (name, on_call) values ('ann', true);",
    ],
    order: '2112121',
    seen: '2 1~ 2 2 1 1=ann|cleo 1 1 | doctors: ann,false | cleo,true',
  },
  {
    rule: 'InnoDB locks what a query inside an insert reads',
    place: 'mariadb-10.11 repeatable-read',
    rows: [{ room_id: 1, slot: 2, guest: 'ann' }],
    sent: [
      bookIfFree(1, 'bob'),
      "insert into bookings (room_id, slot, guest) values (1, 3, 'cleo');",
    ],
    order: '1212',
    seen: '1 2~ 1 2 2 | bookings: 1,1,bob | 1,2,ann | 1,3,cleo',
  },
  {
    rule: 'but only up to the row that answers “exists”',
    place: 'mariadb-10.11 repeatable-read',
    rows: [
      { room_id: 1, slot: 1, guest: 'ann' },
      { room_id: 1, slot: 2, guest: 'ann' },
    ],
    sent: ["update bookings set guest = 'bob' where slot = 2;", bookIfFree(1, 'cleo')],
    order: '1212',
    seen: '1 2 1 2 | bookings: 1,1,ann | 1,2,bob',
  },
  {
    rule: 'a query inside an insert leaves the number of found rows',
    place: 'postgresql-15 read-committed',
    rows: [{ room_id: 2, slot: 1, guest: 'ann' }],
    sent: [
      `select guest from bookings where room_id = 1 and slot = 1;
-- if no rows
insert into bookings (room_id, slot, guest) values (1, 1, 'bob');
${bookIfFree(2, 'bob')}`,
      bookIfFree(3, 'cleo'),
    ],
    order: '111122',
    seen: '1=none 1 1 1 2 2 | bookings: 1,1,bob | 1,2,bob | 1,3,cleo | 2,1,ann',
  },
  {
    rule: 'at read committed, InnoDB lets go of a row by its key that does not fit',
    place: 'mariadb-10.11 read-committed',
    rows: [{ id: 1, status: 'new', tries: 0 }],
    sent: [
      "update jobs set status = 'done' where id = 1 and status = 'taken';",
      'update jobs set tries = tries + 1 where id = 1;',
    ],
    order: '1212',
    seen: '1 2 1 2 | jobs: 1,new,1',
  },
  {
    rule: 'a scan in an order also meets rows that are being deleted',
    place: 'mysql-9 read-uncommitted',
    rows: [
      { id: 1, status: 'new' },
      { id: 2, status: 'new' },
    ],
    sent: [
      'delete from jobs where id = 1;',
      "select id from jobs where status = 'new' order by id limit 1 for update;",
    ],
    order: '1212',
    seen: '1 2~ 1 2=2 2 | jobs: 2,new',
  },
  {
    rule: 'InnoDB locks no gap at a row that is updated in place of an insert',
    place: 'mariadb-10.11 repeatable-read',
    rows: [{ name: 'bob', n: 1 }],
    sent: [count('bob', ON_DUPLICATE), count('ann', ON_DUPLICATE)],
    order: '1212',
    seen: '1 2 1 2 | counters: ann,1 | bob,2',
  },
  {
    rule: 'MariaDB locks the row behind a range of keys',
    place: 'mariadb-10.11 repeatable-read',
    rows: [
      { id: 1, tries: 0 },
      { id: 3, tries: 0 },
    ],
    sent: [
      'update jobs set tries = tries + 1 where id between 1 and 2;',
      'update jobs set tries = 5 where id = 3;',
    ],
    order: '1212',
    seen: '1 2~ 1 2 2 | jobs: 1,1 | 3,5',
  },
  {
    rule: 'MySQL locks only the gap before that row',
    place: 'mysql-9 repeatable-read',
    rows: [
      { id: 1, tries: 0 },
      { id: 3, tries: 0 },
    ],
    sent: [
      'update jobs set tries = tries + 1 where id between 1 and 2;',
      'update jobs set tries = 5 where id = 3;',
    ],
    order: '1212',
    seen: '1 2 1 2 | jobs: 1,1 | 3,5',
  },
  {
    rule: 'a row that is not in the snapshot ends an insert that would do nothing',
    place: 'postgresql-15 repeatable-read',
    rows: [{ name: 'bob', n: 1 }],
    sent: [
      `select n from counters where name = 'ann';
insert into counters (name, n) values ('ann', 1) on conflict (name) do nothing;`,
      count('ann', ON_CONFLICT),
    ],
    order: '12211',
    seen: '1=none 2 2 1!serialize | counters: ann,1 | bob,1',
  },
  {
    rule: 'ON CONFLICT writes nothing to the index where the row is there',
    place: 'postgresql-15 serializable',
    rows: [
      { name: 'ann', n: 1 },
      { name: 'bob', n: 1 },
    ],
    sent: [
      `select count(*) from counters where n > 5;\n${count('ann', ON_CONFLICT)}`,
      "update counters set n = 5 where name = 'bob';",
    ],
    order: '211212',
    seen: '2 1=0 1 2 1 | counters: ann,2 | bob,5',
  },
  {
    rule: 'rows in the order of their key are read from the index, up to the limit',
    place: 'postgresql-15 serializable',
    rows: [
      { id: 1, status: 'new' },
      { id: 2, status: 'done' },
    ],
    sent: [
      `select id from jobs where status = 'new' order by id limit 1 for update;
update jobs set status = 'taken' where id = 1;`,
      'select status from jobs where id = 1;\ndelete from jobs where id = 2;',
    ],
    order: '2122111',
    seen: '2=new 1=1 2 2 1 1 | jobs: 1,taken',
  },
  {
    rule: 'a new row cannot be changed where the snapshot has the one that it replaces',
    place: 'postgresql-15 repeatable-read',
    rows: [{ id: 1, stock: 4 }],
    sent: [
      `insert into products (id, stock) values (1, 2);
update products set stock = stock + 1 where id = 1;`,
      'delete from products where id = 1;',
    ],
    order: '21211',
    seen: '2 1~ 2 1 1!serialize | products: ',
  },
];

test.each(SEEN)('$rule', ({ place, rows, sent, order, seen }) => {
  const [system, level] = place.split(' ');
  const text = sent.map((lines) => `begin;\n${lines}\ncommit;`).join('\n');
  const { config, tables } = runToEnd(readingOf([text], system!, level!));
  const [{ name, key }] = tables as [(typeof tables)[0]];
  const start = rows.map((value, at) => {
    const values = key.length > 0 ? key.map((column) => value[column]!) : [`~0.${at}`];
    return { ...placeOf(name, values), value, times: 1 };
  });
  const { trace, state } = play(
    begin({ ...config, script: { ...config.script!, rows: start } }),
    [...order].map((digit) => Number(digit) - 1),
  );
  expect(`${trace.join(' ')} | ${leftOf(state)}`).toBe(seen);
});
