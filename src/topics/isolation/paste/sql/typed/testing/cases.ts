import type { Cells } from '../../../../engine/values.ts';
import { RESERVED_WORDS } from '../dialect-rules.ts';

/** Texts for the simulator's editor, which the recorder sends to real databases. */

export interface TypedCase {
  /** Text of each session, with one statement or condition per line. */
  readonly texts: readonly [string, string];
  /** Session of each statement after BEGIN, such as `1122`. */
  readonly order: string;
}

/** The first column is the primary key. */
export const TABLES: Readonly<Record<string, readonly Cells[]>> = {
  accounts: [
    { name: 'x', balance: 50 },
    { name: 'y', balance: 50 },
  ],
  doctors: [
    { name: 'ann', on_call: true },
    { name: 'bob', on_call: true },
  ],
  stock: [{ id: 1, qty: 1, remaining: 1 }],
  payments: [{ id: 1, amount: 10 }],
};

const wrap = (...lines: readonly string[]): string =>
  ['BEGIN', ...lines, 'COMMIT']
    .map((line) => (line.startsWith('--') ? line : `${line};`))
    .join('\n');

const X = "WHERE name = 'x'";
const READ = `SELECT balance FROM accounts ${X}`;
const DEBIT = `UPDATE accounts SET balance = balance - 10 ${X}`;
const PAY = 'INSERT INTO payments (id, amount) VALUES (7, 10)';
const INSERT_X = "INSERT INTO accounts (name, balance) VALUES ('x', 1)";
const INSERT_Z = "INTO accounts (name, balance) VALUES ('z', 1)";

/** Statements that run alone in a transaction. */
const STATEMENTS: readonly string[] = [
  'SELECT count(*) FROM doctors WHERE on_call FOR UPDATE',
  'SELECT max(balance) FROM accounts FOR UPDATE',
  'SELECT name FROM doctors WHERE on_call FOR UPDATE',
  'SELECT count(*) FROM (SELECT * FROM doctors WHERE on_call FOR UPDATE) AS locked',
  'SELECT count(*) FROM (SELECT * FROM doctors) AS every',
  'DELETE FROM stock WHERE qty < (SELECT max(amount) FROM payments FOR UPDATE)',
  'DELETE FROM stock WHERE EXISTS (SELECT 1 FROM payments FOR UPDATE)',
  `${READ} FOR SHARE`,
  `${READ} LOCK IN SHARE MODE`,
  `${READ} LOCK IN SHARE MODE NOWAIT`,
  `${READ} FOR NO KEY UPDATE`,
  `${READ} FOR UPDATE NOWAIT`,
  `${READ} FOR UPDATE SKIP LOCKED`,
  `${READ} FOR UPDATE LIMIT 1`,
  `${READ} LIMIT 1 FOR UPDATE`,
  `${READ} FETCH FIRST 1 ROWS ONLY`,
  'LOCK TABLE accounts',
  'LOCK accounts IN EXCLUSIVE MODE',
  INSERT_X,
  `INSERT IGNORE ${INSERT_Z}`,
  INSERT_X.replace('INTO', 'IGNORE INTO'),
  `${INSERT_X} ON DUPLICATE KEY UPDATE balance = balance + 1`,
  `${INSERT_X} ON DUPLICATE KEY UPDATE balance = excluded.balance`,
  `${INSERT_X} ON CONFLICT DO NOTHING`,
  `${INSERT_X} ON CONFLICT (name) DO NOTHING`,
  `${INSERT_X} ON CONFLICT DO UPDATE SET balance = 2`,
  `${INSERT_X} ON CONFLICT (name) DO UPDATE SET balance = excluded.balance`,
  `${INSERT_X} ON CONFLICT (name) DO UPDATE SET balance = balance + 1`,
  `${INSERT_X} ON CONFLICT (name) DO UPDATE SET balance = accounts.balance + 1`,
  "INSERT INTO accounts SET name = 'z', balance = 1",
  "INSERT INTO accounts AS a (name, balance) VALUES ('z', 1)",
  'INSERT INTO accounts (name, balance) VALUES (NULL, 1)',
  'INSERT INTO stock (id, qty, remaining) VALUES (2, 5, qty)',
  'INSERT INTO stock (id, qty, qty) VALUES (2, 5, 6)',
  'INSERT INTO payments (id, amount) VALUES (2, (SELECT max(amount) FROM payments))',
  'INSERT INTO payments (id, amount) VALUES (2, (SELECT max(qty) FROM stock))',
  'INSERT INTO payments (id, amount) SELECT 2, 5 WHERE NOT EXISTS (SELECT 1 FROM payments WHERE amount = 5)',
  `UPDATE accounts SET balance = (SELECT max(balance) FROM accounts) + 1 ${X}`,
  "UPDATE doctors SET on_call = false WHERE name = 'ann' AND (SELECT count(*) FROM doctors WHERE on_call) >= 2",
  'DELETE FROM accounts WHERE balance = (SELECT min(balance) FROM accounts)',
  'UPDATE stock SET qty = (SELECT max(amount) FROM payments)',
  'DELETE FROM stock WHERE id IN (SELECT id FROM payments LIMIT 1)',
  'DELETE FROM stock WHERE id = (SELECT id FROM payments LIMIT 1)',
  'DELETE FROM stock WHERE id IN (SELECT id, amount FROM payments WHERE id = 1)',
  'UPDATE stock SET qty = qty - 1, remaining = qty',
  'UPDATE stock SET remaining = qty + 5, qty = remaining',
  'INSERT INTO stock (id) VALUES (1) ON DUPLICATE KEY UPDATE qty = qty + 1, remaining = qty',
  'UPDATE stock SET qty = qty + 1, qty = qty + 2',
  'DELETE FROM stock s WHERE s.id = 1',
  'UPDATE stock s SET qty = s.qty + 1',
  'UPDATE stock AS s SET qty = s.qty + 1',
  'UPDATE stock AS s SET qty = stock.qty + 1',
  'DELETE FROM stock AS s WHERE s.id = 1',
  'UPDATE stock SET qty = max(qty)',
  'SELECT name FROM accounts WHERE count(*) > 1',
  'SELECT max(count(*)) FROM accounts',
  'SELECT count(*) FROM accounts ORDER BY name',
  'SELECT sum(*) FROM accounts',
  'SELECT max(qty, 5) FROM stock',
  'SELECT `balance` FROM `accounts`',
  'SELECT [balance] FROM [accounts]',
  'SELECT "balance" FROM accounts',
  'SELECT balance FROM public.accounts',
  ...[...new Set(Object.values(RESERVED_WORDS).join(' ').split(' '))].map(
    (word) => `SELECT balance AS ${word} FROM accounts`,
  ),
  "SELECT balance FROM accounts WHERE name = ANY (ARRAY['x'])",
  'DELETE FROM stock WHERE id = ANY (SELECT max(id) FROM payments)',
  "SELECT balance FROM accounts WHERE name ~~ 'x'",
  "SELECT balance FROM accounts WHERE name = E'x'",
  'SELECT name FROM accounts WHERE balance NOTNULL',
  "SELECT name FROM accounts WHERE name LIKE 'X%'",
  "SELECT name FROM accounts WHERE name LIKE '_'",
  "INSERT INTO accounts (name, balance) VALUES ('a\\nb', 1)",
  'SELECT ifnull(balance, 0) FROM accounts',
  'SELECT coalesce(balance, 0) FROM accounts',
  'SELECT coalesce(balance) FROM accounts',
  'SELECT greatest(balance, 60) FROM accounts',
  'SELECT least(balance, NULL) FROM accounts',
  'SELECT round(qty - 3.5) FROM stock',
  'SELECT ceiling(qty + 0.5) FROM stock',
  'SELECT abs(qty, 1) FROM stock',
  'SELECT number(qty) FROM stock',
  'SELECT balance % 7 FROM accounts',
  'UPDATE stock SET qty = qty % 0',
  'SELECT name FROM doctors WHERE on_call > 0',
  'SELECT name FROM doctors WHERE on_call IS TRUE',
  'SELECT sum(on_call) FROM doctors',
  'SELECT max(on_call) FROM doctors',
  'SELECT name FROM accounts WHERE balance',
  'UPDATE accounts SET balance = (balance > 0)',
  "SELECT name FROM accounts WHERE balance > 'abc'",
  "SELECT name FROM accounts WHERE balance LIKE '5%'",
  'SELECT name + 1 FROM accounts',
  'SELECT sum(name) FROM accounts',
  'SELECT upper(balance) FROM accounts',
  "UPDATE accounts SET balance = CASE WHEN name = 'x' THEN 1 ELSE 2 END",
];

/** Whole sessions that run alone. */
const SESSIONS: readonly string[] = [
  ...[
    'START TRANSACTION',
    'BEGIN TRANSACTION',
    'BEGIN WORK',
    'BEGIN DEFERRED',
    'BEGIN IMMEDIATE',
    'BEGIN ISOLATION LEVEL SERIALIZABLE',
    'START TRANSACTION ISOLATION LEVEL SERIALIZABLE',
    'BEGIN;\nSET TRANSACTION ISOLATION LEVEL SERIALIZABLE',
    'ALTER TABLE stock ADD UNIQUE (qty);\nBEGIN',
    'CREATE UNIQUE INDEX ON stock (qty);\nBEGIN',
    'CREATE UNIQUE INDEX stock_qty ON stock (qty);\nBEGIN',
  ].map((start) => `${start};\nSELECT qty FROM stock;\nCOMMIT;`),
  ...['COMMIT WORK', 'COMMIT TRANSACTION', 'ROLLBACK TRANSACTION'].map(
    (end) => `BEGIN;\n${DEBIT};\n${end};`,
  ),
  wrap('SELECT pg_advisory_xact_lock(7)', DEBIT),
  wrap("SELECT pg_advisory_xact_lock('rota')", DEBIT),
  wrap("SELECT pg_advisory_xact_lock(hashtext('rota'))", DEBIT),
  wrap("SELECT GET_LOCK('rota', 1)", DEBIT),
  wrap(DEBIT, INSERT_X, READ),
  wrap(INSERT_X, '-- if changed = 0:', DEBIT),
  wrap(`INSERT ${INSERT_Z}`, `INSERT ${INSERT_Z}`, 'SELECT count(*) FROM accounts'),
  wrap(
    `INSERT ${INSERT_Z.replace("'z'", "'Z'")}`,
    'SELECT name FROM accounts ORDER BY name LIMIT 1',
  ),
  wrap(`INSERT ${INSERT_Z.replace("'z'", "'Z'")}`, 'SELECT max(name) FROM accounts'),
  wrap(READ, `UPDATE accounts SET balance = :balance + 1 ${X}`),
  wrap(READ, `UPDATE accounts SET balance = @balance + 1 ${X}`),
];

const alone = (text: string): TypedCase => ({ texts: [text, wrap(READ)], order: '111122' });
const twice = (text: string, order: string): TypedCase => ({ texts: [text, text], order });

const LOOK_UP = ['SELECT id FROM payments WHERE amount = 10 AND id > 1', '-- if found = 0:'];
const SET_LEVEL = 'TRANSACTION ISOLATION LEVEL READ COMMITTED';
/** Whether the second read sees the debit tells which level the first session has. */
const rereading = (start: string): TypedCase => ({
  texts: [`${start};\n${READ};\n${READ};\nCOMMIT;`, wrap(DEBIT)],
  order: '12211',
});

export const CASES: Readonly<Record<string, TypedCase>> = {
  ...Object.fromEntries(STATEMENTS.map((sql) => [sql, alone(wrap(sql))])),
  ...Object.fromEntries(SESSIONS.map((text) => [text.replaceAll('\n', ' '), alone(text)])),
  'a repeated payment': twice(wrap(DEBIT, PAY), '111222'),
  'a concurrent payment': twice(wrap(PAY, DEBIT), '121122'),
  'a payment after a check': twice(wrap(...LOOK_UP, PAY), '121122'),
  'a payment after a check and a debit': twice(wrap(DEBIT, ...LOOK_UP, PAY), '12111222'),
  'an update of the key that an INSERT failed on': {
    texts: [wrap(INSERT_X, READ), wrap(DEBIT)],
    order: '12112',
  },
  'a write after an outdated read': { texts: [wrap(READ, DEBIT), wrap(DEBIT)], order: '12211' },
  'NOWAIT on a locked row': {
    texts: [wrap(DEBIT), wrap(PAY, `${READ} FOR UPDATE NOWAIT`)],
    order: '12221',
  },
  'a level before BEGIN': rereading(`SET ${SET_LEVEL};\nBEGIN`),
  'a stricter level before BEGIN': rereading(
    'SET TRANSACTION ISOLATION LEVEL REPEATABLE READ;\nBEGIN',
  ),
  'a session’s level before BEGIN': rereading(`SET SESSION ${SET_LEVEL};\nBEGIN`),
  'a session’s level after BEGIN': rereading(`BEGIN;\nSET SESSION ${SET_LEVEL}`),
  'a session’s stricter level after BEGIN': rereading(
    'BEGIN;\nSET SESSION TRANSACTION ISOLATION LEVEL REPEATABLE READ',
  ),
};
