import { atTime, type LanesState, lanesCourse } from '#topics/overload/engine/lanes.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type HedgeConfig, hedgeEngine } from './engine.ts';
import listing from './listing.ts';

const HEDGING_NAMES = { off: 'No hedging', on: 'Hedging', cancel: 'Hedge and cancel' };

const RUN = {
  configSchema,
  describeConfig: ({ hedging, cause }: HedgeConfig) => ({
    title: `${HEDGING_NAMES[hedging]}, ${cause === 'server' ? 'slow server' : 'expensive request'}`,
    summary: 'Three servers receive three requests, of which the second is slow.',
  }),
  course: lanesCourse,
  phases: { normal: 0, 'slow request': 'slow', 'next request': 'next' },
  labels: {
    slow: atTime(15),
    answered: ({ state }: { readonly state: LanesState }) =>
      state.now >= state.traces[0]!.requests[1]!.endedAt,
    next: atTime(65),
    end: ({ state }: { readonly state: LanesState }) => !lanesCourse(state),
  },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Three requests, three servers',
  engine: hedgeEngine,
  runs: {
    'hedged-requests': {
      ...RUN,
      title: 'Hedge after 20 ms',
      config: { hedging: 'on', cause: 'server' },
      opening: {
        from: 'next',
        prompt:
          'Server 3 answered a copy of slow request B. Request C queues behind the original. How long will C take?',
        buttonLabel: 'Hedge request C',
      },
      next: { buttonLabel: 'Cancel the slower one', scenario: 'hedged-requests-cancel', from: 0 },
    },
    'hedged-requests-off': {
      ...RUN,
      title: 'No hedging',
      summary:
        'Without hedging, one slow request also delays the request that is queued behind it.',
      config: { hedging: 'off', cause: 'server' },
    },
    'hedged-requests-cancel': {
      ...RUN,
      title: 'Hedge and cancel',
      summary: 'Cancelling the slower attempt frees its server for the next request.',
      config: { hedging: 'cancel', cause: 'server' },
      next: { buttonLabel: 'Make B expensive', scenario: 'hedged-requests-expensive', from: 0 },
    },
    'hedged-requests-expensive': {
      ...RUN,
      title: 'An expensive request',
      summary:
        'If the request itself is expensive, its copy is slow too, and hedging only adds work.',
      config: { hedging: 'on', cause: 'request' },
    },
  },
  check: {
    coverage: 'none',
    result:
      'Tests calculate the latencies and the total work of the three requests from their service times. In longer simulations, a hedging delay at the p95 latency duplicates about 5% of the requests.',
    limits: 'No real client or server was measured.',
  },
});
