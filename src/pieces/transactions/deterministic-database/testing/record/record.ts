/** Records the log in SQLite, and two timings of it in PostgreSQL 15. Needs root. */

import { DatabaseSync } from 'node:sqlite';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate, waitUntil } from '#core/testing/servers/postgres.ts';

const SETUP = `DROP TABLE IF EXISTS accounts;
  CREATE TABLE accounts (name text, balance int);
  INSERT INTO accounts VALUES ('A', 100), ('B', 100), ('C', 100)`;
const READ = 'SELECT balance FROM accounts ORDER BY name';
const change = (name: string, amount: string): string =>
  `UPDATE accounts SET balance = balance + ${amount} WHERE name = '${name}';`;
const [T1, T2, T3, T4] = [
  change('A', '100'),
  change('A', 'balance / 10') + change('B', 'balance / 10'),
  change('B', '-50'),
  change('C', '20'),
];

const sqlite = new DatabaseSync(':memory:');
for (const statement of [SETUP, T1, T2, T3, T4]) sqlite.exec(statement);
const runs = [
  {
    name: 'serial',
    balances: sqlite
      .prepare(READ)
      .all()
      .map(({ balance }) => balance),
  },
];

const { instance, version } = await createTemplate();
await instance.start();
const [first, second, others] = [instance.connect(), instance.connect(), instance.connect()];
const waitForBlockedSession = () =>
  waitUntil(
    'a session waits for a lock',
    async () => (await instance.query('SELECT count(*) FROM pg_locks WHERE NOT granted')) === '1',
  );

for (const name of ['late', 'early']) {
  await others.unsafe(SETUP);
  await first.unsafe(`BEGIN; ${T1}`);
  const interest = second.unsafe(`BEGIN; ${T2}`).execute();
  await waitForBlockedSession();
  if (name === 'early') await others.unsafe(T3);
  await others.unsafe(T4);
  await first.unsafe('COMMIT');
  await interest;
  const withdrawal = name === 'late' ? others.unsafe(T3).execute() : null;
  if (withdrawal !== null) await waitForBlockedSession();
  await second.unsafe('COMMIT');
  await withdrawal;
  runs.push({ name, balances: (await others.unsafe(READ)).map(({ balance }) => balance) });
}
await Promise.all([first, second, others].map((session) => session.end()));
await instance.stop('SIGINT');
writeRecording(
  new URL('../recordings/balances.json', import.meta.url),
  `SQLite ${process.versions.sqlite}, ${version}`,
  runs,
);
