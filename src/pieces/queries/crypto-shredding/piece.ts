import { definePiece } from '../../kit/piece.ts';
import { configSchema, type KeysConfig, keysEngine } from './engine.ts';
import listing from './listing.ts';

const READ_BACKUP = { type: 'read', place: 'backup', column: 'email' } as const;
const READ_LIVE = { ...READ_BACKUP, place: 'live' } as const;

const RUN = {
  configSchema,
  config: { hasCache: true },
  describeConfig: ({ hasCache }: KeysConfig) => ({
    title: `${hasCache ? 'With' : 'Without'} a key cache`,
    summary: 'A KMS destroys a master key on which a backup depends.',
  }),
};

export default definePiece({
  ...listing,
  figureTitle: 'Keys of two columns',
  engine: keysEngine,
  runs: {
    'crypto-shredding': {
      ...RUN,
      title: 'Erase a column',
      script: {
        copied: [{ type: 'backup' }],
        cached: [READ_LIVE],
        dropped: [{ type: 'drop' }],
        destroyed: [{ type: 'destroy' }],
        leaked: [READ_BACKUP],
        expired: [{ type: 'expire' }],
        shredded: [READ_BACKUP],
      },
      phases: { 'back up': 0, drop: 'dropped', destroy: 'destroyed', expire: 'expired' },
      poster: 'shredded',
      opening: {
        from: 0,
        prompt:
          'Three files hold encrypted emails and amounts. Can you erase the emails even from a backup that cannot change?',
        buttonLabel: 'Erase the emails',
      },
      next: { buttonLabel: 'Try key rotation', scenario: 'crypto-shredding-rotation', from: 1 },
    },
    'crypto-shredding-rotation': {
      ...RUN,
      title: 'Destroy an old key version',
      summary: 'Destroying an old version of a master key also erases the backups that use it.',
      script: {
        copied: [{ type: 'backup' }],
        rotated: [{ type: 'rotate' }],
        rewrapped: [{ type: 'rewrap' }],
        destroyed: [{ type: 'destroy' }],
        lost: [READ_LIVE, READ_BACKUP],
      },
      phases: { 'back up': 0, rotate: 'rotated', destroy: 'destroyed' },
      poster: 'lost',
    },
  },
  check: {
    coverage: 'partial',
    part: 'reads in random histories',
    reference: 'PyArrow 25',
    result:
      'In 30 random histories with real encrypted files, all 307 reads succeeded or failed as in the figure. Reads of the email column also made the same KMS calls.',
    limits:
      'Reads used iter_batches. The KMS was an in-memory stand-in, and we cleared the cache instead of waiting. Dropping a column and reading without a cache were not compared.',
  },
});
