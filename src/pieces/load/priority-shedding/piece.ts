import { atTime, clockCourse } from '../../kit/clock.ts';
import { definePiece } from '../../kit/piece.ts';
import { configSchema, type ShedderConfig, shedderEngine } from './engine.ts';
import listing from './listing.ts';

const NAMES = {
  'on-off': 'On/off',
  p: 'Proportional only',
  pi: 'Proportional + integral',
  'pi-high': 'High gain',
};
const CONFIG: ShedderConfig = { controller: 'pi', hasPriorities: true, replica: 'none' };

const RUN = {
  configSchema,
  describeConfig: ({ controller, hasPriorities }: ShedderConfig) => ({
    title: `${NAMES[controller]}, ${hasPriorities ? 'with' : 'without'} priorities`,
    summary: 'Batch jobs raise the traffic to twice the capacity of a server.',
  }),
  course: clockCourse,
  labels: { surge: atTime(2.5), overshoot: atTime(3), settled: atTime(13.5), end: atTime(20) },
  phases: { 'batch surge': 'surge' },
  poster: 'settled',
};

export default definePiece({
  ...listing,
  figureTitle: 'Six tiers, one server',
  engine: shedderEngine,
  runs: {
    'priority-shedding': {
      ...RUN,
      title: 'Proportional + integral',
      config: CONFIG,
      opening: {
        from: 0,
        prompt:
          'Batch jobs are about to raise the traffic to twice the server’s capacity. Must user requests fail?',
        buttonLabel: 'Shed the load',
      },
      next: { buttonLabel: 'Try a threshold', scenario: 'priority-shedding-threshold', from: 0 },
      poster: 'end',
    },
    'priority-shedding-threshold': {
      ...RUN,
      title: 'On/off threshold',
      summary: 'A threshold alternates between admitting and rejecting all requests.',
      config: { ...CONFIG, controller: 'on-off' },
    },
    'priority-shedding-proportional': {
      ...RUN,
      title: 'Proportional only',
      summary: 'Without an integral term, the queue delay stays far above its target.',
      config: { ...CONFIG, controller: 'p' },
    },
    'priority-shedding-high-gain': {
      ...RUN,
      title: 'Gain too high',
      summary: 'A controller that reacts too strongly makes the rejection ratio swing.',
      config: { ...CONFIG, controller: 'pi-high' },
    },
    'priority-shedding-lag': {
      ...RUN,
      title: 'Replica lag ignored',
      summary: 'A controller that measures only the queue delay lets a slower replica fall behind.',
      config: { ...CONFIG, replica: 'ignored' },
    },
    'priority-shedding-lag-measured': {
      ...RUN,
      title: 'Replica lag measured',
      summary: 'A controller that also measures the replica’s lag lets the replica keep up.',
      config: { ...CONFIG, replica: 'measured' },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the controller’s arithmetic',
    reference: 'node-pid-controller',
    result:
      'The package node-pid-controller 1.0.1 computes the same rejection ratios as the figure, at all 36 updates of the surge and for three controller settings.',
    limits:
      'Traffic is modelled as continuous rates. The design is modelled on Uber’s Cinnamon, which uses a different error function and was not compared.',
  },
});
