import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { getPackageVersion } from '#core/testing/programs.ts';
import { writeRecording } from '#core/testing/recorder.ts';
import { retryUntilReady, superviseServer } from '#core/testing/servers/servers.ts';
import { NEW_PRICE, OLD_PRICE, WRITERS } from '../../cache.ts';
import { ORDERS } from '../../orders.ts';

const folder = mkdtempSync(join(tmpdir(), 'lockstep-memcached-'));
const path = join(folder, 'socket');
const stop = superviseServer(spawn('memcached', ['-s', path, '-u', userInfo().username]), {
  folder,
});
const socket = await retryUntilReady(async () => {
  const attempt = connect(path);
  await once(attempt, 'connect');
  return attempt;
});
const lines = createInterface({ input: socket, crlfDelay: Infinity })[Symbol.asyncIterator]();

async function call(command: string): Promise<{ status: string; value: string }> {
  socket.write(`${command}\r\n`);
  const status: string = (await lines.next()).value!;
  return { status, value: status.startsWith('VA') ? (await lines.next()).value! : '' };
}

async function run(order: string, commands: readonly string[], hasLeases: boolean) {
  let database = OLD_PRICE;
  let setReply: string | null = null;
  async function* read() {
    const { status, value } = await call(hasLeases ? 'mg price v c N30' : 'mg price v');
    if (value) return;
    yield;
    const selected = database;
    yield;
    const token = hasLeases ? ` C${/ c(\d+)/.exec(status)![1]}` : '';
    setReply = (await call(`ms price 2${token}\r\n${selected}`)).status;
  }
  async function* write() {
    for (const command of commands) {
      if (command === 'update') database = NEW_PRICE;
      else await call(command === 'delete' ? 'md price' : `ms price 2\r\n${NEW_PRICE}`);
      yield;
    }
  }
  await call('md price');
  const [reader, writer] = [read(), write()];
  for (const party of order) await (party === 'r' ? reader : writer).next();
  const { value } = await call('mg price v');
  return { cached: value ? Number(value) : null, setReply };
}

const runs: object[] = [];
for (const [writer, commands] of Object.entries(WRITERS))
  for (const hasLeases of [false, true])
    for (const order of ORDERS)
      runs.push({ writer, hasLeases, order, ...(await run(order, commands, hasLeases)) });
socket.destroy();
await stop();
writeRecording(
  new URL('../recordings/memcached.json', import.meta.url),
  getPackageVersion('memcached'),
  runs,
);
