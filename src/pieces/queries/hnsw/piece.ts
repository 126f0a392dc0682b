import { definePiece } from '../../kit/piece.ts';
import { configSchema, hnswCourse, hnswEngine } from './engine.ts';
import listing from './listing.ts';
import { findUnexpanded, type Search, type SearchConfig } from './model.ts';

type AtFrame = { readonly state: Search };

const QUERY = { x: 556, y: 281 };

const RUN = {
  configSchema,
  describeConfig: ({ x, y, ef }: SearchConfig) => ({
    title: `Query (${x}, ${y}), ef_search = ${ef}`,
    summary: 'An HNSW index finds candidates near a query, and a filter is applied afterwards.',
  }),
  course: hnswCourse,
  labels: {
    sparse: ({ state }: AtFrame) => state.layer === 2,
    hopped: ({ state }: AtFrame) => state.route.at(-1)!.id !== state.route[0]!.id,
    bottom: ({ state }: AtFrame) => state.layer === 0,
    candidates: ({ state }: AtFrame) => state.layer === 0 && findUnexpanded(state) === undefined,
    filtered: ({ state }: AtFrame) => state.result !== null,
  },
  phases: { 'upper layers': 0, 'layer 0': 'bottom' },
  poster: 'filtered',
};

export default definePiece({
  ...listing,
  figureTitle: 'A filtered vector search',
  engine: hnswEngine,
  runs: {
    hnsw: {
      ...RUN,
      title: '8 candidates',
      config: { ...QUERY, ef: 8 },
      isNarrated: true,
      opening: {
        from: 0,
        prompt:
          'Twelve rows (squares) match your filter. You ask for the three nearest squares. How many does the search return?',
        buttonLabel: 'Search, then filter',
      },
      next: { buttonLabel: 'Keep 16 candidates', scenario: 'hnsw-wide', from: 5 },
    },
    'hnsw-wide': {
      ...RUN,
      title: '16 candidates',
      summary:
        'A larger ef_search computes more distances, and here leaves enough matches for the filter.',
      config: { ...QUERY, ef: 16 },
    },
    'hnsw-narrow': {
      ...RUN,
      title: '4 candidates',
      summary:
        'A smaller ef_search computes fewer distances, and leaves fewer rows for the filter.',
      config: { ...QUERY, ef: 4 },
    },
    'hnsw-greedy': {
      ...RUN,
      title: '1 candidate',
      summary: 'With one candidate, the search can stop at a row that is not the nearest.',
      config: { ...QUERY, ef: 1 },
    },
    'hnsw-dead-end': {
      ...RUN,
      title: 'Dead end',
      summary: 'With one candidate, the search stops where no link leads nearer to the query.',
      config: { x: 445, y: 220, ef: 1 },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the search without its filter',
    reference: 'hnswlib 0.6.2',
    result:
      'The graph was built by hnswlib. In all 500 recorded searches, the simulation finds the same candidates as hnswlib.',
    limits:
      'The filter and the number of distances computed were not compared. Building the index is not modelled.',
  },
});
