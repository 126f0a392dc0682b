import type { RandomSource } from './random.ts';

/** Generator of consecutive statements. SQL comments give the condition for the next one. */
type StatementGenerator = (dice: RandomSource, isMysql: boolean) => readonly string[];

const LOCKS = ['', '', ' for update'];
const NAMES = ['ann', 'bob', 'cleo'];

const sharedLockClause = (isMysql: boolean): string =>
  isMysql ? ' lock in share mode' : ' for share';

/** Formats the conflict clause of an upsert. */
const upsert = (isMysql: boolean, key: string, set: string): string =>
  isMysql ? `on duplicate key update ${set}` : `on conflict (${key}) do update set ${set}`;

const shop: readonly StatementGenerator[] = [
  ({ pick, draw }) => {
    const [id, count] = [draw(1, 3), draw(1, 3)];
    return [
      `SELECT stock FROM products WHERE id = ${id}${pick(LOCKS)};`,
      pick([`-- if stock >= ${count}:`, '-- only if there is enough stock', '-- always']),
      `UPDATE products SET stock = ${pick(['stock', ':stock'])} - ${count} WHERE id = ${id};`,
    ];
  },
  ({ pick, draw }) => [
    `select * from products where id = ${draw(1, 3)}${pick(LOCKS)};`,
    `-- if price < ${draw(5, 20)}.50`,
    `update products set on_sale = ${pick(['true', 'false'])} where id = ${draw(1, 3)};`,
  ],
  ({ draw }) => [`update products set price = price + 0.25 where price > ${draw(5, 20)};`],
  ({ draw, pick }) => [
    `update products set stock = stock + ${draw(1, 5)} where id in (${pick(['1, 2', '2, 3', '1, 3'])});`,
  ],
  () => ['select count(*) from products where on_sale = true;'],
  ({ pick }, isMysql) => [
    `select id, price from products where on_sale${pick(['', sharedLockClause(isMysql)])};`,
  ],
  ({ draw }) => [`delete from products where stock < ${draw(1, 6)};`],
  ({ draw, pick }) => [
    `insert into products (id, stock, price, on_sale) values (${draw(1, 4)}, ${draw(1, 9)}, ${draw(5, 20)}.5, ${pick(['true', 'false'])});`,
    `update products set stock = stock + 1 where id = ${draw(1, 4)};`,
  ],
];

const bank: readonly StatementGenerator[] = [
  ({ pick, draw }) => {
    const [id, amount] = [draw(1, 3), `${draw(5, 60)}.50`];
    return [
      `SELECT balance FROM accounts WHERE id = ${id}${pick(LOCKS)};`,
      `-- if balance >= ${amount}`,
      `UPDATE accounts SET balance = ${pick(['balance', ':balance'])} - ${amount} WHERE id = ${id};`,
    ];
  },
  ({ pick, draw }) => {
    const [owner, amount] = [pick(NAMES), draw(5, 60)];
    return [
      `select sum(balance) from accounts where owner = '${owner}';`,
      `-- if sum >= ${amount}`,
      `update accounts set balance = balance - ${amount} where id = ${draw(1, 3)};`,
    ];
  },
  ({ draw }) => {
    const amount = `${draw(1, 20)}.25`;
    return [
      `UPDATE accounts SET balance = balance - ${amount} WHERE id = ${draw(1, 3)};`,
      `UPDATE accounts SET balance = balance + ${amount} WHERE id = ${draw(1, 3)};`,
    ];
  },
  ({ draw }) => [`update accounts set balance = balance + 1 where balance > ${draw(20, 80)};`],
  ({ draw }) => [
    `select id, balance from accounts where balance > ${draw(20, 80)} order by balance desc;`,
  ],
  ({ pick }) => [`delete from accounts where owner = '${pick(NAMES)}' and balance < 50;`],
];

const rooms: readonly StatementGenerator[] = [
  ({ pick, draw }) => {
    const [room, slot, guest] = [draw(1, 2), draw(1, 2), pick(NAMES)];
    return [
      ...pick([[], [], [`select id from rooms where id = ${room} for update;`]]),
      `SELECT ${pick(['*', 'guest'])} FROM bookings WHERE room_id = ${room} AND slot = ${slot};`,
      pick(['-- if no rows', '-- if found = 0:', '-- only if it is free']),
      `INSERT INTO bookings (room_id, slot, guest) VALUES (${room}, ${slot}, '${guest}');`,
    ];
  },
  ({ pick, draw }) => {
    const room = draw(1, 2);
    return [
      `select count(*) from bookings where room_id = ${room};`,
      `-- if count < ${draw(1, 3)}`,
      `insert into bookings (room_id, slot, guest) values (${room}, ${draw(1, 2)}, '${pick(NAMES)}');`,
    ];
  },
  ({ pick, draw }) => {
    const [room, slot] = [draw(1, 2), draw(1, 2)];
    return [
      `insert into bookings (room_id, slot, guest) select ${room}, ${slot}, '${pick(NAMES)}' where not exists (select 1 from bookings where room_id = ${room} and slot = ${slot});`,
    ];
  },
  ({ pick }) => [`delete from bookings where guest = '${pick(NAMES)}';`],
];

const rota: readonly StatementGenerator[] = [
  ({ pick, draw }) => [
    'SELECT count(*) FROM doctors WHERE on_call = true;',
    `-- if count >= ${draw(1, 3)}`,
    `UPDATE doctors SET on_call = false WHERE name = '${pick(NAMES)}';`,
  ],
  ({ pick }) => [
    `select name from doctors where on_call${pick(LOCKS)};`,
    '-- if there are two or more',
    `update doctors set on_call = false where name = '${pick(NAMES)}';`,
  ],
  ({ pick }) => [`update doctors set on_call = ${pick(['not on_call', 'true'])};`],
  ({ pick }) => [`insert into doctors (name, on_call) values ('${pick(NAMES)}', true);`],
];

const counters: readonly StatementGenerator[] = [
  ({ pick, draw }, isMysql) => [
    `INSERT INTO counters (name, n) VALUES ('${pick(NAMES)}', 1) ${upsert(isMysql, 'name', `n = counters.n + ${draw(1, 3)}`)};`,
  ],
  ({ pick }) => {
    const name = pick(NAMES);
    return [
      `select n from counters where name = '${name}'${pick(LOCKS)};`,
      `update counters set n = ${pick(['n', ':n'])} + 1 where name = '${name}';`,
    ];
  },
  ({ pick, draw }) => [
    `update counters set n = ${draw(1, 9)} where name = '${pick(NAMES)}' and n < ${draw(1, 9)};`,
    '-- if no row was updated',
    `insert into counters (name, n) values ('${pick(NAMES)}', ${draw(1, 9)});`,
  ],
  ({ pick, draw }, isMysql) => {
    const [insert, conflict] = isMysql
      ? ['insert ignore', '']
      : ['insert', ' on conflict do nothing'];
    const values = `('${pick(NAMES)}', ${draw(1, 9)})`;
    return [`${insert} into counters (name, n) values ${values}${conflict};`];
  },
  ({ draw }) => [`select count(*) from counters where n > ${draw(1, 9)};`],
];

const jobs: readonly StatementGenerator[] = [
  ({ pick, draw }) => [
    `SELECT id FROM jobs WHERE status = 'new' ORDER BY id LIMIT 1 FOR UPDATE${pick(['', ' SKIP LOCKED'])};`,
    pick(['-- if there is one', '-- if no row was found, rollback']),
    `UPDATE jobs SET status = 'taken', tries = ${draw(1, 5)} WHERE id = :id;`,
  ],
  ({ pick, draw }) => [
    `update jobs set status = '${pick(['new', 'done'])}' where id = ${draw(1, 3)} and status = 'taken';`,
  ],
  ({ draw }) => [`update jobs set tries = tries + 1 where id between 1 and ${draw(2, 3)};`],
  ({ pick }) => [`select id, status from jobs where status like '${pick(['%e%', 'n%'])}';`],
  ({ draw }) => [`delete from jobs where status = 'done' and tries >= ${draw(1, 5)};`],
];

/** Two transactions on the same tables, as people paste them. */
export function drawPasted(dice: RandomSource, isMysql: boolean): string {
  const { draw, pick } = dice;
  const generators = pick([shop, bank, rooms, rota, counters, jobs]);
  const transaction = () => [
    pick(['BEGIN;', 'begin;', 'START TRANSACTION;']),
    ...Array.from({ length: draw(1, 2) }, () => pick(generators)(dice, isMysql)).flat(),
    pick(['COMMIT;', 'commit;']),
  ];
  return [...transaction(), '', ...transaction()].join('\n');
}

export type ColumnType = 'integer' | 'decimal' | 'text' | 'boolean';

/** Type of each column, in all generated tables. */
export const COLUMNS: Readonly<Record<string, ColumnType>> = {
  id: 'integer',
  stock: 'integer',
  price: 'decimal',
  on_sale: 'boolean',
  owner: 'text',
  balance: 'decimal',
  room_id: 'integer',
  slot: 'integer',
  guest: 'text',
  name: 'text',
  on_call: 'boolean',
  n: 'integer',
  status: 'text',
  tries: 'integer',
};

/** A value that the statements may look for. */
export function drawValue({ draw, pick }: RandomSource, column: string): number | string | boolean {
  if (column === 'status') return pick(['new', 'taken', 'done']);
  if (column === 'balance') return draw(10, 100) + 0.5;
  switch (COLUMNS[column]!) {
    case 'integer':
      return /^(id|room_id|slot)$/.test(column) ? draw(1, 3) : draw(1, 9);
    case 'decimal':
      return draw(5, 20) + 0.25;
    case 'text':
      return pick(NAMES);
    case 'boolean':
      return pick([true, false]);
  }
}
