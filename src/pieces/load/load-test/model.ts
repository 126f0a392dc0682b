import { ascending } from 'd3-array';
import { formatInteger } from '#core/format.ts';

/** Response times under one kind of load, in milliseconds. */
export interface Measurement {
  readonly calls: readonly { readonly sentAt: number; readonly latency: number }[];
  readonly p99: number;
  readonly slowCount: number;
}

export const STOP_AT = 20_000;
export const RUN_MS = 60_000;
export const WORKERS = 10;
export const WORK_MS = 10;
export const CALLER_GAP_MS = 2;

/** Returns the lowest of the sorted values that `percent` of them do not exceed. */
export const getPercentile = (sorted: readonly number[], percent: number): number =>
  sorted[Math.ceil((percent * sorted.length) / 100) - 1]!;

/**
 * Measures a FIFO server that starts no work during its stall. With equal service times a call gets
 * the worker of the call `WORKERS` before it, which is idle from `idleAt` on.
 */
function measure(
  stopMs: number,
  getSendTime: (index: number, idleAt: number) => number,
): Measurement {
  const calls: { sentAt: number; latency: number }[] = [];
  for (;;) {
    const previous = calls.at(-WORKERS);
    const idleAt = previous ? previous.sentAt + previous.latency : 0;
    const sentAt = getSendTime(calls.length, idleAt);
    if (sentAt >= RUN_MS) break;
    const readyAt = Math.max(sentAt, idleAt);
    const startedAt = readyAt < STOP_AT ? readyAt : Math.max(readyAt, STOP_AT + stopMs);
    calls.push({ sentAt, latency: startedAt + WORK_MS - sentAt });
  }
  // With a Float64Array here, Node 24 sometimes gave a wrong p99 in a long-running process.
  const sorted = calls.map(({ latency }) => latency).sort(ascending);
  const p99 = getPercentile(sorted, 99);
  const slowCount = sorted.filter((latency) => latency > WORK_MS).length;
  return { calls, p99, slowCount };
}

export const measureOpenLoop = (stopMs: number): Measurement =>
  measure(stopMs, (index) => index * CALLER_GAP_MS);

export const measureClosedLoop = (stopMs: number): Measurement =>
  measure(stopMs, (_, idleAt) => idleAt);

export const formatMs = (ms: number): string => `${formatInteger(ms)} ms`;
