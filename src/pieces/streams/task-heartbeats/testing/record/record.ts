/** Records one job on two workers. Needs `redis-server`; pass a directory with `bullmq` and `ioredis`. */
import { fork } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { loadReference } from '#core/testing/recorder.ts';
import { waitUntil } from '#core/testing/servers/postgres.ts';
import { startRedis } from '#core/testing/servers/redis.ts';
import { LOOPBACK } from '#core/testing/servers/servers.ts';

interface JobQueue {
  add(name: string, data: object): Promise<unknown>;
  close(): Promise<void>;
}
const { Queue } = loadReference<{ Queue: new (name: string, options: object) => JobQueue }>(
  'bullmq',
).exports;
const redis = await startRedis();

async function record(run: 'healthy' | 'blocked'): Promise<string> {
  const events: string[] = [];
  const waitFor = (verb: string) =>
    waitUntil(`a worker ${verb}`, async () => events.some((event) => event.endsWith(verb)));
  function startWorker(name: string, behaviour: string) {
    const args = [process.argv[2]!, `${redis.port}`, run, name, behaviour];
    const worker = fork(new URL('./worker.ts', import.meta.url), args);
    return worker.on('message', (event) => events.push(String(event)));
  }

  const queue = new Queue(run, { connection: { host: LOOPBACK, port: redis.port } });
  await queue.add('job', {});
  const workers = [startWorker('A', run)];
  await waitFor('starts');
  workers.push(startWorker('B', 'healthy'));
  await waitFor('completes');
  for (const worker of workers) worker.kill();
  await queue.close();
  return `# ${run}\n${events.join('\n')}\n`;
}

const text = (await record('healthy')) + (await record('blocked'));
await redis.stop();
writeFileSync(new URL('../recordings/bullmq.txt', import.meta.url), text);
