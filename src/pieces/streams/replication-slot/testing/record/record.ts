/** Records the WAL files that a slot retains. Needs root and PostgreSQL 15. */

import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate, Instance } from '#core/testing/servers/postgres.ts';

const [STOPS_AT, LAST_FILE] = [7, 18];
const template = await createTemplate();

async function record(hasCap: boolean): Promise<object> {
  const server = new Instance(template.home, 'primary');
  await server.copyFrom(template.instance);
  await server.start();
  await server.query('ALTER SYSTEM SET wal_keep_size = 0');
  await server.query(`ALTER SYSTEM SET max_slot_wal_keep_size = ${hasCap ? 6 : -1}`);
  await server.stop('SIGINT');
  await server.start();
  await server.query("SELECT pg_create_physical_replication_slot('consumer', true)");
  const files: [count: number, status: string | null][] = [];
  for (let file = 1; file <= LAST_FILE; file++) {
    await server.query('SELECT pg_switch_wal()');
    await server.query("INSERT INTO writes VALUES ('row')");
    if (file <= STOPS_AT)
      await server.query("SELECT pg_replication_slot_advance('consumer', pg_current_wal_lsn())");
    if (file % 2 === 1) await server.query('CHECKPOINT');
    const count = await server.query(
      'SELECT count(*) FROM pg_ls_waldir() WHERE name <= pg_walfile_name(pg_current_wal_lsn())',
    );
    files.push([Number(count), await server.query('SELECT wal_status FROM pg_replication_slots')]);
  }
  await server.stop('SIGINT');
  return { hasCap, files };
}

writeRecording(new URL('../recordings/postgres.json', import.meta.url), template.version, [
  await record(false),
  await record(true),
]);
