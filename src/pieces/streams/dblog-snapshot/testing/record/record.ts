/** Records each interleaving in PostgreSQL 15 on loopback. Run it with Node, as root. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { INTERLEAVINGS } from '../interleavings.ts';

const { instance: server, version } = await createTemplate();
writeFileSync(join(server.data, 'postgresql.auto.conf'), 'wal_level = logical\n');
await server.start();
await server.query('CREATE TABLE source (id int PRIMARY KEY, version int)');
await server.query('CREATE TABLE watermark (name text)');
await server.query("SELECT pg_create_logical_replication_slot('connector', 'test_decoding')");

const selectVersions = async () =>
  JSON.parse(
    (await server.query(
      'SELECT json_agg(version ORDER BY id)::text FROM generate_series(0, 3) id LEFT JOIN source USING (id)',
    ))!,
  );

/** Consumes the decoded log, and returns its changes in the form of the engine's entries. */
async function readLog() {
  const text = await server.query(
    "SELECT string_agg(data, '|') FROM pg_logical_slot_get_changes('connector', NULL, NULL) WHERE data LIKE 'table%'",
  );
  return text!.split('|').map((line) => {
    const watermark = /name\[text\]:'(\w+)'/.exec(line)?.[1];
    const [row, version] = [...line.matchAll(/\[integer\]:(\d+)/g)].map(([, value]) =>
      Number(value),
    );
    return watermark ?? { row, version: version ?? null };
  });
}

const runs = [];
for (const actions of INTERLEAVINGS) {
  await server.query('TRUNCATE source');
  await server.query('INSERT INTO source SELECT generate_series(0, 3), 1');
  await readLog();
  let chunk = null;
  for (const action of actions) {
    if (action.type === 'select') chunk = await selectVersions();
    else if (action.type === 'update')
      await server.query(`UPDATE source SET version = version + 1 WHERE id = ${action.row}`);
    else if (action.type === 'delete')
      await server.query(`DELETE FROM source WHERE id = ${action.row}`);
    else await server.query(`INSERT INTO watermark VALUES ('${action.type}')`);
  }
  runs.push({ chunk, log: await readLog(), table: await selectVersions() });
}
await server.stop('SIGINT');
writeRecording(new URL('../recordings/postgres.json', import.meta.url), version, runs);
