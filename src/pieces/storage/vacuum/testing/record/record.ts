/** Records the pages of a table in PostgreSQL 15, on loopback. Run it with Node, as root. */
import { writeFileSync } from 'node:fs';
import { readRecording } from '#core/testing/recorded.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { listSteps } from '../../../../kit/testing/main-run.ts';
import piece from '../../piece.ts';
import { recordBatches, recordDrop } from './retention.ts';
import { createTable } from './table.ts';

const { instance: server, version } = await createTemplate();
await server.start();
await server.query('CREATE EXTENSION pageinspect');
const [writer, reader] = [server.connect(), server.connect()];

for (const name of ['postgres', 'game']) {
  const url = new URL(`../recordings/${name}.txt`, import.meta.url);
  const steps = readRecording(url).matchAll(/^(\d+) (.+) ;/gm);
  let text = '';
  for (const history of Map.groupBy(steps, ([, number]) => number).values()) {
    const table = await createTable(writer, reader, 'ctid');
    for (const [step, , action] of history) text += `${step} ${await table.run(action!)}\n`;
  }
  writeFileSync(url, text);
}

const runs = [];
for (const access of ['ctid', 'scan'] as const) {
  const table = await createTable(writer, reader, access);
  await table.run('insert 56');
  for (const { action } of listSteps<unknown, { type: string }>(piece, 'vacuum-update'))
    runs.push({ access, action: action.type, pages: await table.run(action.type) });
}
writeRecording(new URL('../recordings/default-run.json', import.meta.url), version, runs);

writeRecording(new URL('../recordings/retention.json', import.meta.url), version, [
  ...(await recordBatches(writer, reader)),
  await recordDrop(writer),
]);

await Promise.all([writer.end(), reader.end()]);
await server.stop('SIGINT');
