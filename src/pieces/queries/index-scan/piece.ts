import { definePiece } from '../../kit/piece.ts';
import { formatNumber, type ScanState, scanCourse, scanEngine, WIDE_MATCHES } from './engine.ts';
import listing from './listing.ts';
import { configSchema, type Query } from './model.ts';

type AtFrame = { readonly state: ScanState };

const RUN = {
  configSchema,
  describeConfig: ({ column, matches }: Query) => ({
    title: `${formatNumber(matches)} rows by ${column}`,
    summary: 'The planner compares the costs of a sequential, an index and a bitmap scan.',
  }),
  course: scanCourse,
  labels: {
    first: ({ state }: AtFrame) => state.followed > 0,
    fetched: ({ state }: AtFrame) => state.followed === state.config.matches,
    costing: ({ state }: AtFrame) => state.costed.length > 0,
    chosen: ({ state }: AtFrame) => state.chosen !== null,
  },
  phases: { 'follow the index': 0, 'compare plans': 'costing' },
  poster: 'chosen',
};

export default definePiece({
  ...listing,
  figureTitle: 'Index entries and pages',
  engine: scanEngine,
  hidesPresets: true,
  runs: {
    'index-scan-two-queries': {
      ...RUN,
      title: 'Few rows, then most rows',
      summary: 'The planner uses the index for 100 rows, and ignores it for 60,000.',
      config: { column: 'price', matches: 100, randomPageCost: 4 },
      course: (state) =>
        scanCourse(state) ?? (state.query.matches < WIDE_MATCHES ? { type: 'widen' } : null),
      labels: {
        ...RUN.labels,
        widened: ({ state }) => state.query.matches === WIDE_MATCHES,
        ignored: ({ state }) => state.chosen === 'sequential',
      },
      phases: { 'follow the index': 0, 'compare plans': 'costing', '60% of rows': 'widened' },
      poster: 'ignored',
      isNarrated: true,
      opening: {
        from: 'chosen',
        prompt:
          'PostgreSQL uses the index to select 100 of 100,000 rows. Will it also use it for 60,000?',
        buttonLabel: 'Select 60,000 rows',
      },
      next: { buttonLabel: 'Filter on id', scenario: 'index-scan-ordered', from: 0 },
    },
    'index-scan': {
      ...RUN,
      title: '1% of the rows, scattered',
      config: { column: 'price', matches: 1000, randomPageCost: 4 },
      opening: {
        from: 'first',
        prompt:
          'Each small cell is a page. The query selects 1% of the rows: which plan is cheapest?',
        buttonLabel: 'Follow the index',
      },
      next: { buttonLabel: 'Filter on id', scenario: 'index-scan-ordered', from: 0 },
    },
    'index-scan-ordered': {
      ...RUN,
      title: '1% of the rows, adjacent',
      summary: 'Rows that are stored in index order share a few pages, so the index scan wins.',
      config: { column: 'id', matches: 1000, randomPageCost: 4 },
    },
    'index-scan-ignored': {
      ...RUN,
      title: '60% of the rows, scattered',
      summary: 'When most rows match, a sequential scan is cheaper than any use of the index.',
      config: { column: 'price', matches: 60_000, randomPageCost: 4 },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'PostgreSQL 15',
    result:
      'For all 24 combinations of the figure’s settings, PostgreSQL 15.18 reports the same three costs to within 0.01, chooses the same plan, and finds the rows on as many pages.',
    limits:
      'We compared estimated costs, not running times. Parallel and index-only scans are not modelled.',
  },
});
