/** Records the retries of a job. Needs `redis-server`; pass a directory with `bullmq` and `ioredis`. */
import { type EventEmitter, once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import { startRedis } from '#core/testing/servers/redis.ts';
import { LOOPBACK } from '#core/testing/servers/servers.ts';

interface Closable extends EventEmitter {
  close(): Promise<void>;
}
interface BullMq {
  Queue: new (
    name: string,
    options: object,
  ) => Closable & { add(name: string, data: object, options: object): Promise<unknown> };
  Worker: new (queue: string, work: () => Promise<void>, options: object) => Closable;
}

/** In the figure, the first attempt starts at this time. All times are in seconds. */
const FIRST_START = 10;
const [FAILURE_DELAY, JOB_DURATION] = [10, 60];
const { exports: bullmq, version } = loadReference<BullMq>('bullmq');
const redis = await startRedis();
const options = { connection: { host: LOOPBACK, port: redis.port } };

async function record(outageEnd: number): Promise<object> {
  const attempts: [start: number, end: number][] = [];
  let origin: number | undefined;
  function getTime(): number {
    origin ??= performance.now();
    return FIRST_START + Math.round((performance.now() - origin) / 10) / 100;
  }
  async function work(): Promise<void> {
    const start = getTime();
    await sleep(1000 * (start < outageEnd ? FAILURE_DELAY : JOB_DURATION));
    attempts.push([start, getTime()]);
    if (start < outageEnd) throw new Error('The service is down.');
  }
  const queue = new bullmq.Queue(`outage-${outageEnd}`, options);
  const worker = new bullmq.Worker(`outage-${outageEnd}`, work, options);
  await queue.add('job', {}, { attempts: 5, backoff: { type: 'exponential', delay: 5000 } });
  await once(worker, 'completed');
  await Promise.all([worker.close(), queue.close()]);
  return { outageEnd, attempts };
}

const runs = await Promise.all([40, 60].map(record));
await redis.stop();
writeRecording(
  new URL('../recordings/backoff.json', import.meta.url),
  `${version}, ${redis.version}`,
  runs,
);
