/** A BullMQ worker in a process of its own, which sends each event to the recorder. */
import type { EventEmitter } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadReference } from '#core/testing/recorder.ts';
import { LOOPBACK } from '#core/testing/servers/servers.ts';

const JOB_MS = 6000;
const [port, queue, name, behaviour] = process.argv.slice(3) as [string, string, string, string];
const { Worker } = loadReference<{
  Worker: new (queue: string, work: () => Promise<void>, options: object) => EventEmitter;
}>('bullmq').exports;

const report = (event: string) => process.send!(event);

async function work(): Promise<void> {
  report(`${name} starts`);
  if (behaviour === 'blocked') Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, JOB_MS);
  else await sleep(JOB_MS);
  report(`${name} finishes the work`);
}

const connection = { host: LOOPBACK, port: Number(port) };
new Worker(queue, work, { connection, lockDuration: 2000, stalledInterval: 500 })
  .on('stalled', () => report('stalled'))
  .on('completed', () => report(`${name} completes`))
  .on('error', ({ message }: Error) => report(`${name} error: ${message}`));
process.on('disconnect', () => process.exit());
