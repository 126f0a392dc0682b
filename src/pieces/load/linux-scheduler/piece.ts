import { definePiece } from '../../kit/piece.ts';
import { configSchema, cpuEngine } from './engine.ts';
import listing from './listing.ts';
import { type Config, type Cpu, SECOND, SLICE } from './model.ts';

const CONFIG: Config = { algorithm: 'eevdf', nice: 5, policy: 'normal' };
/** Time in milliseconds up to which a run goes slice by slice. */
const DETAILED = 30;

const after =
  (time: number) =>
  ({ state }: { readonly state: Cpu }) =>
    state.history.length >= time;

const RUN = {
  configSchema,
  describeConfig: ({ algorithm, nice }: Config) => ({
    title: `${algorithm.toUpperCase()}, nice ${nice}`,
    summary: 'Three busy tasks share one CPU.',
  }),
  course({ config, history }: Cpu) {
    if (history.length >= SECOND) return null;
    // A SCHED_FIFO task keeps the CPU, so further slices would show nothing new.
    const limit = config.policy === 'fifo' ? 2 * SLICE : DETAILED;
    return history.length < limit ? ({ type: 'slice' } as const) : ({ type: 'second' } as const);
  },
  labels: {
    'first-pick': after(3),
    ineligible: after(9),
    detailed: after(DETAILED),
    'one-second': after(SECOND),
  },
  phases: { 'slice by slice': 0 },
  poster: 'detailed',
};

export default definePiece({
  ...listing,
  figureTitle: 'Three busy tasks, one CPU',
  engine: cpuEngine,
  hidesPresets: true,
  runs: {
    'linux-scheduler': {
      ...RUN,
      title: 'Task B at nice 5',
      config: CONFIG,
      isNarrated: true,
      opening: {
        from: 5,
        prompt:
          'All three tasks are busy, but B has nice 5 and misses turns. Where will its CPU share settle?',
        buttonLabel: 'Run the tasks',
      },
      next: { buttonLabel: 'Try a real-time task', scenario: 'linux-scheduler-fifo', from: 0 },
      poster: 'one-second',
    },
    'linux-scheduler-cfs': {
      ...RUN,
      title: 'CFS',
      summary:
        'CFS, the older Linux scheduler, runs the task with the smallest vruntime, which gives the same shares.',
      config: { ...CONFIG, algorithm: 'cfs' },
    },
    'linux-scheduler-short': {
      ...RUN,
      title: 'Short slice',
      summary: 'With a shorter slice, task C waits less but gets the same share of the CPU.',
      config: { ...CONFIG, policy: 'short' },
    },
    'linux-scheduler-fifo': {
      ...RUN,
      title: 'Real-time task',
      summary: 'A busy real-time task (SCHED_FIFO) leaves the normal tasks only 5% of the CPU.',
      config: { ...CONFIG, policy: 'fifo' },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'Linux 7.3',
    result:
      'For three busy processes at each nice value, the shares of the CPU agree within one percentage point. The shares of a SCHED_FIFO and a SCHED_DEADLINE process agree within two points.',
    limits:
      'The order of slices, short slices and CFS were not measured. The figure assumes slices of 3 ms, and leaves out sleeping tasks, control groups and other CPUs.',
  },
});
