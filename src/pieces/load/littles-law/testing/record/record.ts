/** Records the bulkheads of the npm package cockatiel. Pass a directory in which it is installed. */
import { setImmediate as settle } from 'node:timers/promises';
import { loadReference, writeRecording } from '#core/testing/recorder.ts';
import {
  LIMITS,
  listArrivals,
  NORMAL_MS,
  SLOTS,
  SLOW_DURATIONS,
  SLOW_FROM_MS,
} from '../../model.ts';

const { exports, version } = loadReference<{
  bulkhead(limit: number, queue: number): { execute(task: () => Promise<void>): Promise<void> };
}>('cockatiel');

const runs = [];
for (const limit of LIMITS)
  for (const slowDuration of SLOW_DURATIONS) {
    const arrivals = listArrivals((at) => (at >= SLOW_FROM_MS ? slowDuration : NORMAL_MS));
    const pool = exports.bulkhead(SLOTS, Infinity);
    const tenants = [0, 1].map(() => exports.bulkhead(limit || Infinity, 0));
    /** Time that each request spent in the queue; `null` if it was rejected. */
    const waits: (number | null)[] = arrivals.map(() => null);
    const timers: { at: number; fire(): void }[] = [];
    let now = 0;
    const advance = async (time: number) => {
      while ((timers.sort((a, b) => a.at - b.at)[0]?.at ?? Infinity) <= time) {
        const timer = timers.shift()!;
        now = timer.at;
        timer.fire();
        await settle();
      }
      now = time;
    };
    for (const [i, { tenant, at, duration }] of arrivals.entries()) {
      await advance(at);
      const query = () => {
        waits[i] = now - at;
        return new Promise<void>((fire) => timers.push({ at: now + duration, fire }));
      };
      tenants[tenant]!.execute(() => pool.execute(query)).catch((error) => {
        if (!error.isBulkheadRejectedError) throw error;
      });
      await settle();
    }
    await advance(Number.MAX_SAFE_INTEGER);
    runs.push({ limit, slowDuration, waits });
  }
writeRecording(new URL('../recordings/cockatiel.json', import.meta.url), version, runs);
