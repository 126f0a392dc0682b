/** Times concurrent payments in PostgreSQL 15 on loopback. Run it with Node, as root. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { configSchema } from '../../engine.ts';

/** Delay before each commit, which stands in for a slow commit and dwarfs all other costs. */
const DELAY_MS = 500;

const { instance: server, version } = await createTemplate();
await server.start();
await server.query('CREATE TABLE accounts (id int PRIMARY KEY, balance int)');
await server.query('INSERT INTO accounts SELECT generate_series(0, 7), 100');
const sessions = Array.from({ length: 8 }, () => server.connect());
await Promise.all(sessions.map((session) => session.unsafe('SELECT 1')));

/** Starts all transactions at once, each with up to `limit` payments. */
async function measure(clients: number, limit: number, isHot: boolean) {
  await server.query('UPDATE accounts SET balance = 100');
  const size = Math.min(clients, limit);
  const start = performance.now();
  await Promise.all(
    sessions.slice(0, clients / size).map((session, i) =>
      session.begin(async (transaction) => {
        for (let payment = 0; payment < size; payment++) {
          await transaction.unsafe(
            `UPDATE accounts SET balance = balance - 10 WHERE id = ${isHot ? 0 : i}`,
          );
        }
        await transaction.unsafe(`SELECT pg_sleep(${DELAY_MS / 1000})`);
      }),
    ),
  );
  const commitTimes = Number(((performance.now() - start) / DELAY_MS).toFixed(2));
  const balance = Number(await server.query('SELECT balance FROM accounts WHERE id = 0'));
  return { clients, limit, isHot, commitTimes, balance };
}

const runs = [];
for (const clients of configSchema.entries.clients.options.filter(Boolean)) {
  for (const limit of configSchema.entries.limit.options)
    runs.push(await measure(clients, limit, true));
}
runs.push(await measure(8, 1, false));
await Promise.all(sessions.map((session) => session.end()));
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
