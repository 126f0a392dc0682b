import { definePiece } from '../../kit/piece.ts';
import {
  configSchema,
  type TabletConfig,
  type TabletState,
  tabletCourse,
  tabletEngine,
} from './engine.ts';
import listing from './listing.ts';

type AtFrame = { readonly state: TabletState };

const RUN = {
  configSchema,
  describeConfig: ({ buckets }: TabletConfig) => ({
    title: buckets === 1 ? 'Keys without a salt' : `Keys with ${buckets} salt values`,
    summary: 'A table splits into tablets while a client inserts increasing IDs.',
  }),
  course: tabletCourse,
  labels: {
    split: ({ state }: AtFrame) => state.table.length === 2,
    moved: ({ state }: AtFrame) => state.durations.length === 3,
    spread: ({ state }: AtFrame) => state.durations.length === 5,
    read: ({ state }: AtFrame) => state.scans.length > 0,
  },
  phases: { insert: 0, 'split and insert': 'split' },
  poster: 'read',
};

export default definePiece({
  ...listing,
  figureTitle: 'Tablets and servers',
  hidesPresets: true,
  engine: tabletEngine,
  runs: {
    'hot-tablet': {
      ...RUN,
      title: 'Increasing IDs',
      config: { buckets: 1 },
      isNarrated: true,
      opening: {
        from: 'moved',
        prompt:
          'The table has split, but all six new rows went to server 2. Will more splits spread the writes?',
        buttonLabel: 'Insert more rows',
      },
      next: { buttonLabel: 'Salt the keys', scenario: 'hot-tablet-salted', from: 0 },
    },
    'hot-tablet-salted': {
      ...RUN,
      title: 'Salted IDs',
      summary: 'A prefix spreads increasing IDs over three tablets, but a read needs three scans.',
      config: { buckets: 3 },
    },
  },
  check: {
    coverage: 'none',
    result:
      'Tests check that the tablets cover all keys without overlap, and that scans return the same rows as a sorted list.',
    limits:
      'The rules for splitting and assigning tablets are our own, and the times are illustrative. Real systems also split and move tablets by load.',
  },
});
