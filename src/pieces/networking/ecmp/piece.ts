import { definePiece } from '../../kit/piece.ts';
import { configSchema, type EcmpConfig, type EcmpState, ecmpEngine } from './engine.ts';
import listing from './listing.ts';

const CONFIG: EcmpConfig = { algorithm: 'threshold', lookup: 'table', target: 0 };
/** By default this connection moves although its own balancer stays. */
const SEND = { type: 'send', connection: 5 } as const;

const createCourse = (failure: 'withdraw' | 'crash') => (state: EcmpState) => {
  const { packet, isCrashed, isRouteRemoved, haveAllSent } = state;
  if (packet?.place === 'balancer') return { type: 'forward' } as const;
  if (isRouteRemoved) return haveAllSent ? null : packet ? ({ type: 'sendAll' } as const) : SEND;
  if (isCrashed)
    return haveAllSent ? ({ type: 'expire' } as const) : ({ type: 'sendAll' } as const);
  if (packet?.place === 'backend') return { type: 'reply' } as const;
  return packet ? { type: failure } : SEND;
};

type Frame = { readonly state: EcmpState };
const RUN = {
  configSchema,
  describeConfig: () => ({
    title: 'Your settings',
    summary: 'One of five load balancers behind a router leaves.',
  }),
  course: createCourse('withdraw'),
  labels: {
    request: ({ state }: Frame) => state.packet?.place === 'backend',
    'direct-reply': ({ state }: Frame) => state.packet?.place === 'reply',
    withdrawn: ({ state }: Frame) => state.isRouteRemoved,
    end: ({ state }: Frame) => state.isRouteRemoved && state.haveAllSent,
  },
  phases: { 'one request': 0, 'balancer leaves': 4 },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'One router, five load balancers',
  engine: ecmpEngine,
  hidesPresets: true,
  runs: {
    ecmp: {
      ...RUN,
      title: 'Planned removal',
      config: CONFIG,
      opening: {
        from: 0,
        prompt:
          'Balancer A carries four of the 20 connections. How many connections break when balancer A leaves?',
        buttonLabel: 'Remove balancer A',
      },
      next: { buttonLabel: 'Try a shared hash', scenario: 'ecmp-shared-hash', from: 3 },
    },
    'ecmp-shared-hash': {
      ...RUN,
      title: 'Shared hash',
      summary: 'If all balancers choose backends by the same hash, no connection breaks.',
      config: { ...CONFIG, lookup: 'hash' },
      opening: {
        from: 'direct-reply',
        prompt:
          'All balancers choose backends by the same hash. How many connections break when balancer A leaves?',
        buttonLabel: 'Remove balancer A',
      },
    },
    'ecmp-resilient': {
      ...RUN,
      title: 'Resilient hashing',
      summary: 'The router moves only the connections of the balancer that leaves.',
      config: { ...CONFIG, algorithm: 'resilient' },
      opening: {
        from: 'direct-reply',
        prompt:
          'The router uses resilient hashing. How many connections break when balancer A leaves?',
        buttonLabel: 'Remove balancer A',
      },
    },
    'ecmp-crash': {
      ...RUN,
      title: 'Crash',
      summary: 'The router sends packets to a crashed balancer until a timeout removes the route.',
      config: { ...CONFIG, lookup: 'hash' },
      course: createCourse('crash'),
      labels: { ...RUN.labels, dropped: ({ state }: Frame) => state.haveAllSent },
      opening: {
        from: 'request',
        prompt:
          'Balancer A is about to crash without withdrawing its route. Where will its packets go?',
        buttonLabel: 'Crash balancer A',
      },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the share of rerouted connections',
    reference: 'Linux 7.3',
    result:
      'Each of five routes was removed in turn, with and without resilient hashing. The share of 10,000 connections that moved is within one percentage point of the figure’s.',
    limits:
      'Modulo hashing, BGP, the balancers and direct server return were not compared. The figure’s 20 hashes are evenly spaced, and its backends never change.',
  },
});
