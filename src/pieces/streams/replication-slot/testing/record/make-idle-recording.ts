/** Records the lag of a standby's slot on an almost idle primary. Needs root and PostgreSQL 15. */

import { execFileSync } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate, Instance, waitUntil } from '#core/testing/servers/postgres.ts';

const TIMEOUT_SECONDS = 5;
const [CONFIRMED_FILES, UNCONFIRMED_FILES] = [3, 3];
const LAG = 'SELECT pg_current_wal_lsn() - restart_lsn FROM pg_replication_slots';
const OLDEST_FILE = 'SELECT right(min(name), 8) FROM pg_ls_waldir()';

const { home, instance, version } = await createTemplate();
// The template has files of 1 MB.
execFileSync('/usr/lib/postgresql/15/bin/pg_resetwal', ['--wal-segsize=16', instance.data], {
  uid: home.uid,
  gid: home.gid,
  cwd: home.folder,
});
// A standby needs a clean shutdown that has recorded `wal_level` again.
await instance.start();
await instance.stop('SIGINT');
const [primary, standby] = [new Instance(home, 'primary'), new Instance(home, 'standby')];
for (const server of [primary, standby]) await server.copyFrom(instance);
const addSettings = ({ data }: Instance, ...lines: string[]): void =>
  appendFileSync(join(data, 'postgresql.auto.conf'), `${lines.join('\n')}\n`);

addSettings(primary, 'wal_keep_size = 0', 'archive_mode = on', "archive_command = 'true'");
await primary.start();
await primary.query("SELECT pg_create_physical_replication_slot('standby', true)");
standby.configure('', primary.port);
addSettings(standby, "primary_slot_name = 'standby'");
standby.markAsStandby();
await standby.start();
const waitForStandby = () =>
  waitUntil('the standby has confirmed', async () => (await primary.query(LAG)) === '0');
await primary.query("INSERT INTO writes VALUES ('row')");
await waitForStandby();
const receiver = Number(await standby.query('SELECT pid FROM pg_stat_wal_receiver'));

const getFile = async (): Promise<number> =>
  Math.floor((await primary.getPosition('pg_current_wal_lsn()')) / 2 ** 24);
const firstFile = await getFile();

const steps: object[] = [];
async function measure(action: string): Promise<void> {
  const oldest = Number.parseInt((await primary.query(OLDEST_FILE))!, 16);
  const files = [oldest, await getFile()].map((file) => file - firstFile + 1);
  steps.push({ action, lagBytes: Number(await primary.query(LAG)), files });
}

/** Writes one row, and waits for the next file. As in the figure, odd files have a checkpoint. */
async function awaitTimeout(count: number): Promise<void> {
  await primary.query("INSERT INTO writes VALUES ('row')");
  await waitUntil('a new file begins', async () => (await getFile()) === firstFile + count);
  if (count % 2 === 0) await primary.query('CHECKPOINT');
  await measure('timeout');
}

for (let count = 1; count <= CONFIRMED_FILES; count++) {
  // A running standby confirms too quickly for a query to see the peak.
  process.kill(receiver, 'SIGSTOP');
  try {
    if (count === 1) {
      await primary.query(`ALTER SYSTEM SET archive_timeout = ${TIMEOUT_SECONDS}`);
      await primary.query('SELECT pg_reload_conf()');
    }
    await awaitTimeout(count);
  } finally {
    process.kill(receiver, 'SIGCONT');
  }
  await waitForStandby();
  await measure('confirm');
}
await standby.stop('SIGINT');
await measure('stop');
for (let count = 1; count <= UNCONFIRMED_FILES; count++)
  await awaitTimeout(CONFIRMED_FILES + count);
await primary.stop('SIGINT');
writeRecording(new URL('../recordings/idle.json', import.meta.url), version, steps);
