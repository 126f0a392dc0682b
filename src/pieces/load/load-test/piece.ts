import * as v from 'valibot';
import { formatInteger } from '#core/format.ts';
import { definePiece, type Piece } from '../../kit/piece.ts';
import { createPieceTables } from '../../kit/tables.ts';
import listing from './listing.ts';
import {
  CALLER_GAP_MS,
  formatMs,
  type Measurement,
  measureClosedLoop,
  measureOpenLoop,
  WORK_MS,
  WORKERS,
} from './model.ts';
import meanScenario from './statistics/scenario.ts';

export interface LoadTestState {
  readonly stopMs: number;
  /** Open-loop clients, and a closed-loop tool with one connection for each worker. */
  readonly callers: Measurement;
  readonly tool: Measurement;
  readonly phase: 'before' | 'stopped' | 'resumed' | 'reported';
}

const describeReport = ({ tool, callers }: LoadTestState): string =>
  `The closed-loop test reports a p99 of ${formatMs(tool.p99)}, but open-loop clients see ${formatMs(callers.p99)}.`;

const { row, engine } = createPieceTables<{ readonly stopMs: number }, LoadTestState>();
const REPORTED = 'The minute is over.';

export const loadTestEngine = engine({
  init: ({ stopMs }) => ({
    stopMs,
    callers: measureOpenLoop(stopMs),
    tool: measureClosedLoop(stopMs),
    phase: 'before',
  }),
  introduction: ({ stopMs }) =>
    `A server responds in ${formatMs(WORK_MS)}. Once during this one-minute test, it will stall for ${stopMs / 1000} s.`,
  actions: {
    stop: {
      refusals: ({ phase }) => [phase !== 'before' && 'The server stalls only once.'],
      label: () => 'The server stalls',
      changes: () => ({ phase: 'stopped' }),
      consequence: ({ stopMs }) =>
        `Open-loop clients send ${formatInteger(stopMs / CALLER_GAP_MS)} requests meanwhile. The closed-loop test sends only ${WORKERS}, and then waits.`,
    },
    resume: {
      refusals: ({ phase }) => [phase !== 'stopped' && 'The server is not stalled.'],
      label: () => 'The server resumes',
      changes: () => ({ phase: 'resumed' }),
      consequence: () =>
        'New open-loop requests wait in the queue, whereas the closed-loop test has built no queue.',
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
  events: { stop: { mark: ['stall', 'danger'] } },
});

const script = {
  stopped: [{ type: 'stop' }],
  resumed: [{ type: 'resume' }],
  reported: [{ type: 'report' }],
} as const;

const PHASES = { stall: 0, recovery: 'stopped', report: 'resumed' };

const piece = definePiece({
  ...listing,
  figureTitle: 'Latency around a stall',
  engine: loadTestEngine,
  runs: {
    'load-test': {
      title: 'A stall of one second',
      phases: PHASES,
      config: { stopMs: 1000 },
      script,
      opening: {
        from: 'stopped',
        prompt:
          'The server stalls for one second of a one-minute test. What p99 latency will the closed-loop test report?',
        buttonLabel: 'Finish the test',
      },
      poster: 'reported',
    },
    'load-test-long-stop': {
      title: 'A stall of ten seconds',
      phases: PHASES,
      summary:
        'The server stalls for a sixth of the test, and the closed-loop p99 still does not change.',
      config: { stopMs: 10_000 },
      script,
      poster: 'reported',
    },
  },
  check: {
    coverage: 'partial',
    part: 'the statistics',
    reference: 'HdrHistogram',
    result:
      'From the 30,000 open-loop latencies, hdr-histogram-js 3.0.1 computes the same mean, maximum and 100 percentiles. The latencies equal those of this site’s overload simulation, request by request.',
    limits: 'Both simulations are our own. No real server or load-testing tool was measured.',
  },
});

export default { ...piece, scenarios: [...piece.scenarios, meanScenario] } satisfies Piece;
