import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  isDone,
  listTests,
  type ReducerConfig,
  type ReducerState,
  reducerEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: ReducerState };

const TITLES = { html: 'A line of HTML', digits: 'Eight digits', 'two-causes': 'Two causes' };
const describeConfig = ({ input }: ReducerConfig) => ({
  title: TITLES[input],
  summary: 'The ddmin algorithm removes parts of an input for as long as the rest still crashes.',
});

const hasShrunk = (state: ReducerState) => listTests(state).some(({ crashes }) => crashes);

/** Shows every test of a short input. The long input skips from crash to crash after the first. */
function course(state: ReducerState) {
  if (isDone(state)) return null;
  return { type: state.config.input === 'html' && hasShrunk(state) ? 'shrink' : 'test' } as const;
}

const defineRun = (config: ReducerConfig) => ({
  ...describeConfig(config),
  config,
  configSchema,
  describeConfig,
  course,
  labels: {
    halves: ({ state }: AtFrame) => state.count === 2,
    first: ({ state }: AtFrame) => hasShrunk(state),
    end: ({ state }: AtFrame) => isDone(state),
  },
  phases: { 'first tests': 0, 'the input shrinks': 'first' },
  poster: 'end',
});

export default definePiece({
  ...listing,
  figureTitle: 'Reducing a crashing input',
  hidesPresets: true,
  engine: reducerEngine,
  runs: {
    'delta-debugging': {
      ...defineRun({ input: 'html' }),
      isNarrated: true,
      opening: {
        from: 'first',
        prompt:
          'Test 8 still crashes the program with 30 of the 40 characters. Which characters does the crash need?',
        buttonLabel: 'Reduce the input',
      },
    },
    'delta-debugging-digits': defineRun({ input: 'digits' }),
    'delta-debugging-two-causes': defineRun({ input: 'two-causes' }),
  },
  check: {
    coverage: 'partial',
    part: 'reductions of other inputs',
    reference: 'picire',
    result:
      'In 41 recorded reductions, the reducer picire reaches the same result as our simulation, after as many tests. For eight of them we also compared every test, in order.',
    limits:
      'The recorded inputs were lists of numbers. The figure’s crash is a pattern match rather than a real program, so it is never flaky.',
  },
});
