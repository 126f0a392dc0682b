import { atTime, clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, END_MS, type LimiterConfig, limiterEngine } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: ({ burst, scanCost }: LimiterConfig) => ({
    title: `Bucket size ${burst}${scanCost ? `, expensive requests pay ${scanCost}` : ''}`,
    summary: 'A client sends 40 requests per second to three limiters that allow 10 per second.',
  }),
  course: clockCourse,
  labels: {
    burst: atTime(975),
    'new-window': atTime(1000),
    empty: atTime(1075),
    doubled: atTime(1250),
    'worst-second': atTime(1725),
    end: atTime(END_MS),
  },
  phases: { burst: 0, 'new window': 'new-window', 'steady rate': 'worst-second' },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Three rate limiters',
  engine: limiterEngine,
  runs: {
    'token-bucket': {
      ...RUN,
      title: 'Bucket size 10',
      config: { burst: 10, scanCost: 0 },
      opening: {
        from: 'burst',
        prompt:
          'Each limiter is set to 10 requests per second, and has just admitted 10. Can more pass within one second?',
        buttonLabel: 'Keep sending',
      },
    },
    'token-bucket-no-burst': {
      ...RUN,
      title: 'Bucket size 1',
      summary: 'A bucket that holds one token spaces the admitted requests evenly.',
      config: { burst: 1, scanCost: 0 },
    },
    'token-bucket-scans': {
      ...RUN,
      title: 'Expensive requests pay 1 token',
      summary: 'A limit on requests does not limit work if some requests are expensive.',
      config: { burst: 10, scanCost: 1 },
    },
    'token-bucket-costs': {
      ...RUN,
      title: 'Expensive requests pay 8 tokens',
      summary: 'Small requests take each new token, so an expensive request never finds enough.',
      config: { burst: 10, scanCost: 8 },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the bucket but not the windows',
    reference: 'the npm package limiter',
    result:
      'The token bucket of limiter 4.1.0 admits and rejects the same requests in all 1,692 cases. These cover every setting, with and without a pause.',
    limits:
      'The two windows were tested only against their definitions. Limiters that delay requests or share a counter between servers are not modelled.',
  },
});
