import { definePiece } from '../../kit/piece.ts';
import { bm25Course, bm25Engine, configSchema } from './engine.ts';
import listing from './listing.ts';
import type { Search, SearchConfig } from './model.ts';

type AtFrame = { readonly state: Search };

const RUN = {
  configSchema,
  describeConfig: ({ query, k1, b, document }: SearchConfig) => ({
    title: `“${query}”, k1 = ${k1}, b = ${b}${document ? `, with “${document}”` : ''}`,
    summary: 'BM25 scores and ranks the documents that contain a word of the query.',
  }),
  course: bm25Course,
  labels: {
    first: ({ state }: AtFrame) => state.opened.length === 1,
    repeated: ({ state }: AtFrame) => state.scored.length === 1,
    short: ({ state }: AtFrame) => state.scored.length === 2,
    long: ({ state }: AtFrame) => state.scored.length === 3,
    second: ({ state }: AtFrame) => state.opened.length === 2,
    ranked: ({ state }: AtFrame) => state.isRanked,
  },
  phases: { 'first word': 0, 'second word': 'second' },
  poster: 'ranked',
};

export default definePiece({
  ...listing,
  figureTitle: 'Ranking documents for a query',
  engine: bm25Engine,
  hidesPresets: true,
  runs: {
    bm25: {
      ...RUN,
      title: 'Default settings',
      config: { query: 'disk full', k1: 1.2, b: 0.75 },
      opening: {
        from: 5,
        prompt:
          'Document 1 leads after the word “disk”, which it repeats eight times. Will it still lead after “full”?',
        buttonLabel: 'Score both words',
      },
      next: { buttonLabel: 'Reward repetition', scenario: 'bm25-repetition', from: 1 },
    },
    'bm25-repetition': {
      ...RUN,
      title: 'Repetition wins',
      summary: 'With a large k1 and no length normalization, repeating one word wins.',
      config: { query: 'disk full', k1: 10, b: 0 },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'SQLite FTS5',
    result:
      'We tested every query of two different words from these documents. The ranking matches SQLite’s bm25() function. The scores match to nine decimal places, except for the sign.',
    limits:
      'SQLite fixes k1 at 1.2 and b at 0.75, so other values were not compared. Stemming and phrases are not modelled.',
  },
});
