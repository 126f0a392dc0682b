/** Records where PostgreSQL 15 resumes logical decoding, on loopback. Run it with Node, as root. */
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate, waitUntil } from '#core/testing/servers/postgres.ts';
import { LOOPBACK } from '#core/testing/servers/servers.ts';
import { WAL_CAPACITY } from '../../engine.ts';

const OFFSETS = [0, 2, 4, 6];
const SLOTS = [0, 2, 4, 6, 8];

const { instance: server, version } = await createTemplate();
writeFileSync(
  join(server.data, 'postgresql.auto.conf'),
  'wal_level = logical\nmax_replication_slots = 20\n',
);
await server.start();

// The slot `created_n` is created after n inserts, and `positions[n]` is the WAL position then.
const positions: string[] = [];
for (let record = 0; record <= WAL_CAPACITY; record++) {
  if (record > 0) await server.query(`INSERT INTO writes VALUES ('${record}')`);
  positions.push((await server.query('SELECT pg_current_wal_flush_lsn()::text'))!);
  await server.query(
    `SELECT pg_create_logical_replication_slot('created_${record}', 'test_decoding')`,
  );
}
// One more transaction ensures that every stream passes the end position.
const end = await server.query('SELECT pg_current_wal_flush_lsn()::text');
await server.query('CREATE TABLE after_end ()');

const runs: object[] = [];
for (const origin of ['advanced', 'recreated']) {
  for (const offset of OFFSETS) {
    for (const slot of SLOTS) {
      const name = `run_${runs.length}`;
      await server.query(
        `SELECT pg_copy_logical_replication_slot('created_${origin === 'advanced' ? 0 : slot}', '${name}')`,
      );
      if (origin === 'advanced' && slot > 0)
        await server.query(`SELECT pg_replication_slot_advance('${name}', '${positions[slot]}')`);
      const output = execFileSync(
        '/usr/lib/postgresql/15/bin/pg_recvlogical',
        [
          ...['-h', LOOPBACK, '-p', String(server.port), '-U', 'postgres', '-d', 'postgres'],
          ...['--slot', name, '--start', '--no-loop', '--file', '-'],
          ...['--startpos', positions[offset]!, '--endpos', end!],
        ],
        { encoding: 'utf8', timeout: 20_000 },
      );
      const delivered = [...output.matchAll(/INSERT: id\[text\]:'(\d)'/g)].map(([, id]) =>
        Number(id),
      );
      runs.push({ origin, offset, slot, delivered });
      await waitUntil(
        'the slot is released',
        async () =>
          (await server.query(
            `SELECT active FROM pg_replication_slots WHERE slot_name = '${name}'`,
          )) === 'false',
      );
      await server.query(`SELECT pg_drop_replication_slot('${name}')`);
    }
  }
}
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
