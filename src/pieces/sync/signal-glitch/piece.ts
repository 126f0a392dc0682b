import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  type GlitchConfig,
  type GlitchState,
  glitchCourse,
  glitchEngine,
  listShown,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: GlitchState };

const RUN = {
  configSchema,
  describeConfig: ({ rule, series }: GlitchConfig) => ({
    title: `${rule === 'push' ? 'Push' : 'Mark, then pull'}, ${series ? 'three diamonds' : 'one diamond'}`,
    summary: 'A change to a signal passes through computed values to the screen.',
  }),
  course: glitchCourse,
  labels: {
    written: ({ state }: AtFrame) => state.queue.length > 0,
    shown: ({ state }: AtFrame) => listShown(state).length > 1,
    end: ({ state }: AtFrame) => !glitchCourse(state),
  },
  phases: { book: 0, recompute: 'written' },
  poster: 'shown',
};

export default definePiece({
  ...listing,
  figureTitle: 'One change, two paths',
  hidesPresets: true,
  engine: glitchEngine,
  runs: {
    'signal-glitch-pull': {
      ...RUN,
      title: 'Mark, then pull',
      summary: 'Each stale value is evaluated once, after its inputs, so the total stays 4.',
      config: { rule: 'pull', series: 0 },
      opening: {
        from: 0,
        prompt:
          'A booking changes both the booked and the free seats. Does their total on the screen stay 4?',
        buttonLabel: 'Follow a booking',
      },
      next: { buttonLabel: 'Push instead', scenario: 'signal-glitch', from: 0 },
    },
    'signal-glitch': {
      ...RUN,
      title: 'Push',
      config: { rule: 'push', series: 0 },
      opening: {
        from: 0,
        prompt: 'Booked and free seats should always add up to 4. Can a booking make the total 5?',
        buttonLabel: 'Show what happens',
      },
      expectedViolations: ['no-glitch'],
      next: { buttonLabel: 'Add two diamonds', scenario: 'signal-glitch-series', from: 0 },
    },
    'signal-glitch-series': {
      ...RUN,
      title: 'Push through three diamonds',
      summary: 'Each diamond doubles the evaluations of the diamonds after it.',
      config: { rule: 'push', series: 3 },
      expectedViolations: ['no-glitch'],
      poster: 'end',
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'RxJS and Preact Signals',
    result:
      'RxJS 7.8.2 (push) and @preact/signals-core 1.15.0 (pull) compute the same values in the same order as the figure, on five graphs with eight writes each.',
    limits:
      'The graphs are fixed. The model does not skip a value whose inputs turn out to be unchanged, as Preact Signals does.',
  },
});
