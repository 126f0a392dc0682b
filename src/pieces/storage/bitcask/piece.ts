import { definePiece } from '../../kit/piece.ts';
import { type BitcaskConfig, bitcaskEngine, configSchema } from './engine.ts';
import listing from './listing.ts';

const [A, B, C, D] = [0, 1, 2, 3];

const RUN = {
  configSchema,
  describeConfig: ({ hasHints }: BitcaskConfig) => ({
    title: `Bitcask ${hasHints ? 'with' : 'without'} hint files`,
    summary: 'Bitcask appends records, rebuilds its key directory after a crash, and merges files.',
  }),
} as const;

const UNTIL_RESTART = {
  appended: [{ type: 'put', key: D }],
  overwritten: [{ type: 'put', key: A }],
  read: [{ type: 'get', key: A }],
  deleted: [{ type: 'delete', key: B }],
  written: [{ type: 'put', key: [C, A] }],
  crashed: [{ type: 'crash' }],
  resurrected: [{ type: 'load' }],
  removed: [{ type: 'load' }],
  restarted: [{ type: 'load' }],
} as const;
const PHASES = { 'write and read': 0, delete: 'deleted' };

export default definePiece({
  ...listing,
  figureTitle: 'Inside Bitcask',
  engine: bitcaskEngine,
  runs: {
    bitcask: {
      ...RUN,
      title: 'Write, restart and merge',
      config: { hasHints: true },
      script: { ...UNTIL_RESTART, merged: [{ type: 'merge' }] },
      phases: { ...PHASES, 'restart and merge': 'crashed' },
      storyPause: 'written',
      poster: 'merged',
      isNarrated: true,
      opening: {
        from: 0,
        prompt:
          'Bitcask only appends to its files. What happens to the records of overwritten and deleted keys?',
        buttonLabel: 'Write some keys',
      },
      next: { buttonLabel: 'Remove the hint files', scenario: 'bitcask-no-hints', from: 7 },
    },
    'bitcask-no-hints': {
      ...RUN,
      title: 'Restart without hint files',
      summary: 'Without hint files, Bitcask reads every value to rebuild its key directory.',
      config: { hasHints: false },
      script: UNTIL_RESTART,
      phases: { ...PHASES, restart: 'crashed' },
      poster: 'restarted',
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'Bitcask 2.1',
    result:
      'We ran 371 operations on Basho’s Bitcask 2.1.0. After each operation, its values, deletions and key directory matched our simulation.',
    limits:
      'Real Bitcask also writes a marker when it overwrites a record in a closed file. We ignore those markers. We tested only clean restarts, not crashes, and every merge included all files. We calculated the bytes read from the file sizes.',
  },
});
