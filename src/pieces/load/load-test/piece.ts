import * as v from 'valibot';
import { formatInteger } from '#core/format.ts';
import { definePiece } from '../../kit/piece.ts';
import { createPieceTables } from '../../kit/tables.ts';

/** Response times under one kind of load, in milliseconds. */
interface Measurement {
  readonly calls: readonly { readonly sentAt: number; readonly latency: number }[];
  readonly p99: number;
  readonly slowCount: number;
}

export interface LoadTestState {
  readonly stopMs: number;
  /** Open-loop clients, and a closed-loop tool with one connection for each worker. */
  readonly callers: Measurement;
  readonly tool: Measurement;
  readonly phase: 'before' | 'stopped' | 'resumed' | 'reported';
}

export const STOP_AT = 20_000;
const RUN_MS = 60_000;
const WORKERS = 10;
const WORK_MS = 10;
const CALLER_GAP_MS = 2;

/**
 * Measures a FIFO server that starts no work during its stop. With equal service times a call gets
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
  const sorted = new Float64Array(calls.map(({ latency }) => latency)).sort();
  return {
    calls,
    p99: sorted[Math.floor(0.99 * sorted.length)]!,
    slowCount: sorted.filter((latency) => latency > WORK_MS).length,
  };
}

export const formatMs = (ms: number): string => `${formatInteger(ms)} ms`;
const describeReport = ({ tool, callers }: LoadTestState): string =>
  `The reported p99 is ${formatMs(tool.p99)}: only ${tool.slowCount} of its ${formatInteger(tool.calls.length)} calls were slow. The callers’ is ${formatMs(callers.p99)}.`;

const { row, engine } = createPieceTables<{ readonly stopMs: number }, LoadTestState>();
const REPORTED = 'The minute is over.';

export const loadTestEngine = engine({
  init: ({ stopMs }) => ({
    stopMs,
    callers: measure(stopMs, (index) => index * CALLER_GAP_MS),
    tool: measure(stopMs, (_, idleAt) => idleAt),
    phase: 'before',
  }),
  introduction: ({ stopMs }) =>
    `A server answers in ${formatMs(WORK_MS)}. Once in this minute it will stop for ${stopMs / 1000} s.`,
  actions: {
    stop: {
      refusals: ({ phase }) => [phase !== 'before' && 'It stops only once.'],
      label: () => 'The server stops',
      changes: () => ({ phase: 'stopped' }),
      consequence: ({ stopMs }) =>
        `${formatInteger(stopMs / CALLER_GAP_MS)} callers come meanwhile. The load test sends ${WORKERS} calls, and waits.`,
    },
    resume: {
      refusals: ({ phase }) => [phase !== 'stopped' && 'It is not stopped.'],
      label: () => 'The server works again',
      changes: () => ({ phase: 'resumed' }),
      consequence: () => 'New callers wait behind the old ones. The load test has left no line.',
    },
    report: {
      refusals: ({ phase }) => [phase === 'reported' && REPORTED],
      label: () => 'The test ends',
      changes: () => ({ phase: 'reported' }),
      consequence: describeReport,
    },
    guess: row(
      { p99: v.picklist([10, 700, 1000]) },
      {
        candidates: () => [],
        refusals: ({ phase }) => [phase === 'reported' && REPORTED],
        label: (_, { p99 }) => `You expect ${formatMs(p99)}`,
        changes: () => ({ phase: 'reported' }),
        consequence: describeReport,
      },
    ),
  },
  events: { stop: { mark: ['the stop', 'danger'] } },
});

const script = {
  stopped: [{ type: 'stop' }],
  resumed: [{ type: 'resume' }],
  reported: [{ type: 'report' }],
} as const;

export default definePiece({
  id: 'load-test',
  title: 'Coordinated omission: the load test that waits for you',
  name: 'Coordinated omission',
  tagline: 'The latency that a load test misses',
  question: 'Your server stops for a second. Will your load test notice?',
  figureTitle: 'Latency around a stall',
  description:
    'Coordinated omission: your server stops for a second, and a load test that waits for its answers hardly notices. See what its percentiles leave out.',
  words:
    'coordinated omission, load testing, benchmark, wrk, vegeta, open loop, closed loop, latency percentile, p99, constant rate',
  published: '2026-12-26',
  order: 5,
  topic: 'overload',
  engine: loadTestEngine,
  runs: {
    'load-test': {
      config: { stopMs: 1000 },
      script,
      opening: {
        from: 0,
        prompt:
          'Answers take 10 ms. Once a minute the server stops for a second. What p99 does the load test report?',
        buttonLabel: 'Run the test',
      },
      poster: 'reported',
    },
    'load-test-long-stop': {
      title: 'A stop of ten seconds',
      summary: 'The server is away for a sixth of the test. Surely that shows in the p99?',
      config: { stopMs: 10_000 },
      script,
      poster: 'reported',
    },
  },
  check: {
    reference: null,
    result:
      'The open-loop latencies equal those of this site’s overload simulation, request by request.',
    limits: 'Both simulations are our own. No real server or load-testing tool was measured.',
  },
});
