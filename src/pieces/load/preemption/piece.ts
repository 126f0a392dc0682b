import { atTime, clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type WorkerConfig, workerEngine } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: ({ quantum, workload }: WorkerConfig) => ({
    title: `${workload === 'mixed' ? 'One long request' : 'Similar requests'}, quantum ${quantum} µs`,
    summary: 'Two workers receive the same five requests, and only one worker preempts them.',
  }),
  course: clockCourse,
  labels: { preempted: atTime(15), blocked: atTime(75), end: atTime(120) },
  phases: { 'requests arrive': 0, 'last requests complete': 'blocked' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'With and without preemption',
  engine: workerEngine,
  runs: {
    preemption: {
      ...RUN,
      title: 'One long request',
      config: { quantum: 5, workload: 'mixed' },
      opening: {
        from: 'blocked',
        prompt:
          'With preemption, four short requests took 5 µs each. Without it, they still wait. How long will they take?',
        buttonLabel: 'Finish the run',
      },
      next: { buttonLabel: 'Try similar requests', scenario: 'preemption-similar', from: 0 },
    },
    'preemption-similar': {
      ...RUN,
      title: 'Similar requests',
      summary: 'If requests are of similar size, preemption delays most of them.',
      config: { quantum: 5, workload: 'similar' },
    },
  },
  check: {
    coverage: 'none',
    result:
      'Over 300,000 requests, the mean latency is within 8% of what queueing theory predicts. The formulas are Pollaczek–Khinchine without preemption, and processor sharing with preemption.',
    limits:
      'No real scheduler was compared, and the formulas do not cover the p99. Switching between requests takes no time here.',
  },
});
