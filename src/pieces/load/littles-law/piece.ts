import { atTime, clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type PoolConfig, poolEngine } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: ({ limit, slowDuration }: PoolConfig) => ({
    title: `${limit ? `${limit} in flight` : 'Rate limit'}, queries of ${slowDuration} ms`,
    summary: 'Two tenants share a pool of ten slots, and the queries of one tenant become slow.',
  }),
  course: clockCourse,
  labels: {
    steady: atTime(750),
    slow: atTime(1000),
    'pool-full': atTime(1500),
    queued: atTime(5500),
    end: atTime(5990),
  },
  phases: { normal: 0, 'tenant B is slow': 'slow' },
  poster: 'queued',
};

export default definePiece({
  ...listing,
  figureTitle: 'Two tenants, one pool',
  hidesPresets: true,
  engine: poolEngine,
  runs: {
    'littles-law': {
      ...RUN,
      title: 'Rate limit of 50 per second',
      config: { limit: 0, slowDuration: 1000 },
      opening: {
        from: 0,
        prompt:
          'Two tenants use three of ten slots. If tenant B’s queries become slow, what happens to tenant A?',
        buttonLabel: 'Send requests',
      },
      next: { buttonLabel: 'Limit concurrency', scenario: 'littles-law-bulkhead', from: 2 },
      poster: 'end',
    },
    'littles-law-bulkhead': {
      ...RUN,
      title: 'Concurrency limit of 6',
      summary: 'A concurrency limit for each tenant keeps slots free for the other tenant.',
      config: { limit: 6, slowDuration: 1000 },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'the npm package cockatiel',
    result:
      'The bulkheads of cockatiel 3.2.1 reject the same requests and start the others at the same times, for 4,320 requests in all 12 settings.',
    limits:
      'The bulkheads ran on a simulated clock. Requests arrive at regular intervals and never time out; random arrivals need more slots than the average.',
  },
});
