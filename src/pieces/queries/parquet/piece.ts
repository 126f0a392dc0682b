import { definePiece } from '../../kit/piece.ts';
import { configSchema, scanEngine } from './engine.ts';
import listing from './listing.ts';
import type { ScanConfig } from './model.ts';

const ADVANCE = { type: 'advance' } as const;
const DEFAULT: ScanConfig = { sortedBy: 'time', isLate: true, user: 0 };

const RUN = {
  configSchema,
  describeConfig: ({ sortedBy, isLate, user }: ScanConfig) => ({
    title: `User ${user}, sorted by ${sortedBy}`,
    summary: `A query scans a Parquet file ${isLate ? 'with' : 'without'} late materialization.`,
  }),
  script: {
    footer: [ADVANCE],
    pruned: [ADVANCE, ADVANCE],
    decoding: [ADVANCE],
    filtering: [ADVANCE],
    done: [ADVANCE],
  },
  phases: { footer: 0, prune: 2, 'decode and filter': 'decoding' },
  poster: 'done',
};

export default definePiece({
  ...listing,
  figureTitle: 'Scanning a Parquet file',
  engine: scanEngine,
  hidesPresets: true,
  runs: {
    parquet: {
      ...RUN,
      title: 'User 0: some pages pruned',
      config: DEFAULT,
      opening: {
        from: 'decoding',
        prompt:
          'The scan has decoded 6 pages to find user 0. How many of the 64 will the whole query decode?',
        buttonLabel: 'Finish the query',
      },
      next: { buttonLabel: 'Find user 5', scenario: 'parquet-unpruned', from: 1 },
    },
    'parquet-unpruned': {
      ...RUN,
      title: 'User 5: nothing pruned',
      summary: 'Every range includes user 5, so the statistics exclude nothing.',
      config: { ...DEFAULT, user: 5 },
      next: { buttonLabel: 'Sort the file by user', scenario: 'parquet-sorted', from: 1 },
    },
    'parquet-sorted': {
      ...RUN,
      title: 'File sorted by user',
      summary: 'In a file that is sorted by the filter column, statistics exclude most pages.',
      config: { ...DEFAULT, sortedBy: 'user', user: 5 },
    },
    'parquet-early': {
      ...RUN,
      title: 'No late materialization',
      summary: 'The scan decodes every column of the query before it filters the rows.',
      config: { ...DEFAULT, isLate: false, user: 5 },
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'DataFusion 44',
    result:
      'DataFusion 44.0.0 decodes exactly the same pages and returns the same rows for all 64 combinations of the figure’s settings.',
    limits:
      'Only the user column had page statistics. Newer versions of DataFusion may decode other pages. Bloom filters and dictionary pages are not modelled.',
  },
});
