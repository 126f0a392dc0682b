import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  ROUND_COUNT,
  type TableConfig,
  type Training,
  trainingCourse,
  trainingEngine,
} from './engine.ts';
import { findFewestSymbols, isSmallEnough, SIZE_TO_BEAT } from './game.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

type AtFrame = { readonly state: Training };

const DEFAULT: TableConfig = { tableSize: 16, maxLength: 8 };

const afterRound =
  (round: number) =>
  ({ state }: AtFrame) =>
    state.sizes.length > round;

const RUN = {
  configSchema,
  describeConfig: ({ tableSize, maxLength, lines }: TableConfig) => ({
    title: lines ? `With “${lines.at(-1)}”` : `${tableSize} symbols of up to ${maxLength} bytes`,
    summary: 'Five rounds of counting build a symbol table for six log lines.',
  }),
  course: trainingCourse,
  labels: {
    counted: ({ state }: AtFrame) => state.winners !== null,
    'round-1': afterRound(1),
    'round-2': afterRound(2),
    'round-3': afterRound(3),
    'round-5': afterRound(ROUND_COUNT),
  },
  phases: { 'round 1': 0, 'round 2': 3, 'round 3': 5, 'round 4': 7, 'round 5': 9 },
  poster: 'round-5',
};

export default definePiece({
  ...listing,
  figureTitle: 'Building a symbol table',
  engine: trainingEngine,
  runs: {
    fsst: {
      ...RUN,
      title: 'A table of 16 symbols',
      config: DEFAULT,
      opening: {
        from: 0,
        prompt:
          'Without symbols, these 130 characters are all escaped and take 260 bytes. How small can 16 symbols make them?',
        buttonLabel: 'Build the table',
      },
    },
    'fsst-small': {
      ...RUN,
      title: 'A table of 4 symbols',
      summary: 'With too few symbols, many characters are escaped and take two bytes each.',
      config: { ...DEFAULT, tableSize: 4 },
    },
  },
  pars,
  games: [
    {
      id: 'beat-fsst',
      title: 'Choose a better symbol table',
      goal: `Compress the six lines to fewer than ${SIZE_TO_BEAT} bytes, the result of five rounds of counting.`,
      rules:
        'Each move adds one symbol to the table. A symbol takes 1 byte, and any other character takes 2. The encoder works from left to right, and takes the longest symbol that matches.',
      initialCaption: 'The table is empty, so the lines take 260 bytes. Choose a symbol.',
      config: { ...DEFAULT, isGame: true },
      isWon: ({ symbols }) => isSmallEnough(symbols),
      loadSolver: async () => findFewestSymbols,
      goalPhrase: { imperative: 'Beat 64 bytes', past: 'Beat 64 bytes' },
      lesson: 'A symbol saves bytes only where no other symbol already covers the text.',
      explanation:
        'The rounds rate each candidate separately, so they fill the table with symbols that overlap. Counting is fast, but it does not find the best table.',
      shareText: ({ symbols, sizes }) => `${'🟦'.repeat(symbols.length)} ${sizes.at(-1)} bytes`,
    },
  ],
  check: {
    coverage: 'partial',
    part: 'encoding with given symbols',
    reference: 'the FSST library',
    result:
      'Given the symbol tables of the authors’ library (cwida/fsst, commit 4433be9), the simulation encodes all 150 recorded strings into the same bytes.',
    limits:
      'No recorded string needs an escape, and the choice of symbols was not compared. The library counts candidates in a sample of the strings. It ranks them by count × length, and multiplies that score by 8 for single characters. Sizes exclude the table.',
  },
});
