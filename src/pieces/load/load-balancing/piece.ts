import { atTime, clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { type BalancerConfig, balancerEngine, configSchema, POLICY_NAMES } from './engine.ts';
import listing from './listing.ts';

const RUN = {
  configSchema,
  describeConfig: ({ policy, counts }: BalancerConfig) => ({
    title: `${POLICY_NAMES[policy]}, ${typeof counts === 'number' ? 'stale' : counts} counts`,
    summary: 'A load balancer distributes about 64 requests per second among eight servers.',
  }),
  course: clockCourse,
  labels: { snapshot: atTime(6000), herd: atTime(7000), end: atTime(8000) },
  phases: { 'first second of requests': 0, 'next second': 'herd' },
  poster: 'herd',
};

export default definePiece({
  ...listing,
  figureTitle: 'Picking a server',
  hidesPresets: true,
  engine: balancerEngine,
  runs: {
    'load-balancing-two-live': {
      ...RUN,
      title: 'Two choices, live counts',
      summary: 'Comparing only two random servers keeps the queues much shorter than picking one.',
      config: { policy: 'two', counts: 'live', isFailing: false },
      poster: 'end',
      opening: {
        from: 0,
        prompt:
          'For each request, the balancer compares only two of the eight servers. Does that keep the queues short?',
        buttonLabel: 'Send requests',
      },
      next: { buttonLabel: 'Try stale counts', scenario: 'load-balancing', from: 0 },
    },
    'load-balancing-round-robin': {
      ...RUN,
      title: 'Round robin',
      summary: 'Round robin lets requests queue at one server while other servers are idle.',
      config: { policy: 'round-robin', counts: 'live', isFailing: false },
    },
    'load-balancing-live': {
      ...RUN,
      title: 'Least request, live counts',
      summary: 'With live counts, least request keeps all queues short.',
      config: { policy: 'least', counts: 'live', isFailing: false },
    },
    'load-balancing': {
      ...RUN,
      title: 'Least request, stale counts',
      config: { policy: 'least', counts: 1000, isFailing: false },
      opening: {
        from: 'snapshot',
        prompt:
          'The balancer picks the server with the fewest active requests, but updates its counts only once per second.',
        buttonLabel: 'Send requests',
      },
      next: { buttonLabel: 'Try two choices', scenario: 'load-balancing-two-choices', from: 0 },
    },
    'load-balancing-two-choices': {
      ...RUN,
      title: 'Two choices, stale counts',
      summary: 'Comparing two random servers spreads the requests, even if the counts are old.',
      config: { policy: 'two', counts: 1000, isFailing: false },
    },
    'load-balancing-recent': {
      ...RUN,
      title: 'Two choices, recent counts',
      summary: 'With counts that are only slightly stale, two choices has the lowest p99 latency.',
      config: { policy: 'two', counts: 250, isFailing: false },
    },
    'load-balancing-separate': {
      ...RUN,
      title: 'Eight separate balancers',
      summary: 'If each balancer counts its own requests, least request forms no herd.',
      config: { policy: 'least', counts: 'local', isFailing: false },
    },
    'load-balancing-failing': {
      ...RUN,
      title: 'A failing server',
      summary: 'A server that fails quickly looks idle, so least request sends it more requests.',
      config: { policy: 'least', counts: 'live', isFailing: true },
    },
  },
  check: {
    coverage: 'partial',
    part: 'policies without stale counts',
    reference: 'nginx 1.22',
    result:
      'Over 20,000 requests, nginx gives exactly the same mean and p99 latency with round robin and least_conn, also with separate balancers or a failing server. With the setting “random two”, the results match within 5%.',
    limits:
      'Stale counts were not compared, because nginx does not copy counts. The servers behind nginx ran on a simulated clock. The random policy matches the M/M/1 queueing formula.',
  },
});
