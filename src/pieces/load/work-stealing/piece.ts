import { definePiece } from '../../kit/piece.ts';
import { type CoresConfig, type CoresState, configSchema, coresEngine, isOver } from './engine.ts';
import listing from './listing.ts';
import { findSteal } from './model.ts';

type Frame = { readonly state: CoresState };
const end = ({ state }: Frame) => isOver(state);
const RUN = {
  configSchema,
  describeConfig: ({ load }: CoresConfig) => ({
    title: `Tasks ${load}`,
    summary: 'Two runtimes run the same tasks on four cores, and only one steals work.',
  }),
  course(state: CoresState) {
    if (findSteal(state.stealing, state.now)) return { type: 'steal' } as const;
    return isOver(state) ? null : ({ type: 'advance' } as const);
  },
  poster: 'end',
};

export default definePiece({
  ...listing,
  figureTitle: 'Four cores, two runtimes',
  hidesPresets: true,
  engine: coresEngine,
  runs: {
    'work-stealing': {
      ...RUN,
      title: 'One hot shard',
      config: { load: '10-2-2-2', migration: 5 },
      labels: {
        idle: ({ state }) => findSteal(state.stealing, state.now) !== null,
        'first-steal': ({ state }) => state.steal !== null,
        end,
      },
      phases: { 'own tasks': 0, stealing: 3, 'remaining tasks': 6 },
      isNarrated: true,
      opening: {
        from: 0,
        prompt: 'Shard A has ten of the 16 tasks. Which runtime finishes first?',
        buttonLabel: 'Run the tasks',
      },
      next: { buttonLabel: 'Try equal shards', scenario: 'work-stealing-balanced', from: 0 },
    },
    'work-stealing-balanced': {
      ...RUN,
      title: 'Equal shards',
      summary: 'With equal shards, thread-per-core finishes first, because it has no overhead.',
      config: { load: '4-4-4-4', migration: 5 },
      labels: { end },
      phases: { 'own tasks': 0 },
    },
  },
  check: {
    coverage: 'none',
    result:
      'Without overhead, 200 random sets of tasks finish within a proven time limit (Graham’s bound) for schedulers that leave no core idle while a task waits.',
    limits:
      'Both overheads are assumptions, not measurements. The figure always steals from the longest queue, and its tasks never wait for I/O.',
  },
});
