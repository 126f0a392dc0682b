import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  type LeftRightConfig,
  type LeftRightState,
  leftRightCourse,
  leftRightEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: LeftRightState };

const CONFIG: LeftRightConfig = { waits: true, stallsAfter: 3 };
const RUN = {
  configSchema,
  describeConfig: ({ waits, stallsAfter }: LeftRightConfig) => ({
    title: `${waits ? 'With' : 'Without'} the wait, ${stallsAfter ? 'stalled' : 'late'} reader`,
    summary: 'A writer publishes twice while one reader reads two fields.',
  }),
  course: leftRightCourse,
  labels: {
    stalled: ({ state }: AtFrame) => state.readerSteps === state.config.stallsAfter,
    published: ({ state }: AtFrame) => state.pointer === 1,
    second: ({ state }: AtFrame) => state.isWaiting || state.writerSteps > 4,
    read: ({ state }: AtFrame) => state.seen.length === 2,
    end: ({ state }: AtFrame) => !leftRightCourse(state),
  },
  phases: { read: 0, 'first write': 'stalled', 'second write': 'second' },
};

export default definePiece({
  ...listing,
  figureTitle: 'A stalled reader and a writer',
  hidesPresets: true,
  engine: leftRightEngine,
  runs: {
    'left-right': {
      ...RUN,
      title: 'The writer waits',
      config: CONFIG,
      opening: {
        from: 0,
        prompt:
          'A reader will stall between reading x and y. How many times can the writer publish meanwhile?',
        buttonLabel: 'Run both threads',
      },
      next: { buttonLabel: 'Remove the wait', scenario: 'left-right-torn', from: 7 },
      poster: 'second',
    },
    'left-right-torn': {
      ...RUN,
      title: 'Without the wait',
      summary: 'The writer changes the copy that the reader is still using.',
      config: { ...CONFIG, waits: false },
      expectedViolations: ['no-torn-read'],
      poster: 'read',
    },
  },
  check: {
    coverage: 'none',
    result:
      'A test runs every interleaving of one read and two writes. Without the wait, 156 of 1,287 have a torn read. With the wait, none of the remaining 251 has one.',
    limits:
      'The Rust crate is not part of this test. The model has one reader, and does not reorder memory accesses as real processors do.',
  },
});
