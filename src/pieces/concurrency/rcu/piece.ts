import { definePiece } from '../../kit/piece.ts';
import { createPriorityCourse } from '../../kit/schedules.ts';
import { configSchema, hasDone, type RcuConfig, type RcuState, rcuEngine } from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: RcuState };

const TITLES = {
  after: 'Publish, then wait',
  before: 'Wait, then publish',
  none: 'No grace period',
};
const describeConfig = ({ grace }: RcuConfig) => ({
  title: TITLES[grace],
  summary: 'A writer replaces and frees a version while two readers follow the pointer.',
});

const WRITE = { type: 'write' } as const;
const read = (reader: number) => ({ type: 'read', reader }) as const;

/** R1 loads the pointer before the writer begins, and R2 loads it when the writer cannot continue. */
const course = createPriorityCourse(rcuEngine, ({ readers }: RcuState) => {
  if (readers[0]!.line < 2) return [read(0)];
  return readers[1]!.line < 2 ? [WRITE, read(1)] : [WRITE, read(0), read(1)];
});

const defineRun = (config: RcuConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: {
    reading: ({ state }: AtFrame) => state.readers[0]!.line === 2,
    published: ({ state }: AtFrame) => hasDone(state, 'publish'),
    'late-reader': ({ state }: AtFrame) => state.readers[1]!.line === 2,
    freed: ({ state }: AtFrame) => hasDone(state, 'free'),
  },
  phases: { 'R1 reads': 0, update: 'reading', 'v1 freed': 'freed' },
  poster: 'freed',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two readers and a writer',
  hidesPresets: true,
  engine: rcuEngine,
  runs: {
    rcu: {
      ...defineRun({ grace: 'after' }),
      isNarrated: true,
      opening: {
        from: 'published',
        prompt:
          'The writer has published version 2, but reader R1 still holds version 1. When can version 1 be freed?',
        buttonLabel: 'Finish the update',
      },
      next: { buttonLabel: 'Skip the wait', scenario: 'rcu-no-grace', from: 4 },
    },
    'rcu-no-grace': { ...defineRun({ grace: 'none' }), expectedViolations: ['no-use-after-free'] },
    'rcu-wait-first': {
      ...defineRun({ grace: 'before' }),
      expectedViolations: ['no-use-after-free'],
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'liburcu',
    result:
      'On liburcu 0.13, we ran all 30 orders in which two readers can enter and leave around one update. The readers saw the same versions as in our simulation, and synchronize_rcu returned after the same step.',
    limits:
      'The two settings that free a version too early were not compared with a real system. The simulation omits how an implementation detects that readers have finished, which can make a real grace period longer.',
  },
});
