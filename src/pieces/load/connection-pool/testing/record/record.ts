/** Records Debian's PgBouncer in front of PostgreSQL 15, on loopback. Run it with Node, as root. */
import { writeFileSync } from 'node:fs';
import { getDebianVersion } from '#core/testing/programs.ts';
import { readRecording } from '#core/testing/recorded.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { createTemplate } from '#core/testing/servers/postgres.ts';
import { listSteps } from '../../../../kit/testing/main-run.ts';
import { CLIENTS, type Pool } from '../../model.ts';
import piece from '../../piece.ts';
import { runHistory, type Step } from './history.ts';

const HISTORIES = new URL('../recordings/pgbouncer.txt', import.meta.url);

function parseStep(text: string): Step {
  const [name, type] = text.split(' ') as [(typeof CLIENTS)[number], Step['type']];
  return { client: CLIENTS.indexOf(name), type };
}

const { instance: server, version } = await createTemplate();
await server.start();

let text = '';
for (const line of readRecording(HISTORIES).trim().split('\n')) {
  const steps = line.split('; ').map(parseStep);
  const outcomes = await runHistory(server.port, 'transaction', steps);
  const results = steps.map(({ client }, i) => `${CLIENTS[client]} ${outcomes[i]![client]}`);
  text += `${results.join('; ')}\n`;
}
writeFileSync(HISTORIES, text);

const runs = [];
for (const { id } of piece.scenarios) {
  const steps = listSteps<Pool, Step>(piece, id);
  const actions = steps.map(({ action }) => action);
  runs.push({ id, outcomes: await runHistory(server.port, steps[0]!.state.config.mode, actions) });
}
await server.stop('SIGINT');
writeRecording(
  new URL('../recordings/scenarios.json', import.meta.url),
  `PgBouncer ${getDebianVersion('pgbouncer')}, ${version}`,
  runs,
);
