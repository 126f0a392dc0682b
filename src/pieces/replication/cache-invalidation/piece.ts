import type { CourseContext } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { type CacheAction, type CacheState, cacheEngine, configSchema } from './engine.ts';
import { game } from './game.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

const READER: CacheAction = { type: 'reader' };
const WRITER: CacheAction = { type: 'writer' };
const IN_TURN = [READER, READER, READER, READER, WRITER, WRITER];

/** Follows a script, and then lets the writer and the reader finish. */
const createCourse =
  (script: readonly CacheAction[]) =>
  (state: CacheState, { actionCount, hasDeviated }: CourseContext): CacheAction | null =>
    [hasDeviated ? undefined : script[actionCount], WRITER, READER].find(
      (action) => action && cacheEngine.refusalReason(state, action) === null,
    ) ?? null;

const isFrame =
  (at: number) =>
  ({ index }: { readonly index: number }) =>
    index === at;

export default definePiece({
  ...listing,
  figureTitle: 'A price rises to 12',
  engine: cacheEngine,
  runs: {
    'cache-invalidation': {
      title: 'The stale set',
      config: { writer: 'update-delete' },
      configSchema,
      course: createCourse([...IN_TURN, { type: 'restart' }, READER, READER]),
      labels: {
        hit: isFrame(4),
        invalidated: isFrame(6),
        selected: isFrame(9),
        deleted: isFrame(11),
        set: isFrame(12),
        stale: isFrame(13),
        reloaded: isFrame(15),
      },
      phases: { 'miss, hit': 0, invalidate: 'hit', 'the race': 7 },
      isNarrated: true,
      opening: {
        from: 10,
        prompt:
          'The price rose to 12 while the reader was caching 10. Will the writer’s delete prevent a stale entry?',
        buttonLabel: 'Finish the race',
      },
      next: { buttonLabel: 'Delete first', scenario: 'cache-invalidation-delete-first', from: 0 },
      poster: 'reloaded',
    },
    'cache-invalidation-delete-first': {
      title: 'Deleting too early',
      summary:
        'The reader refills the cache between the delete and the update, with a valid lease.',
      config: { writer: 'delete-update' },
      configSchema,
      course: createCourse([WRITER, READER, READER, READER]),
      labels: { stale: isFrame(6) },
      phases: { delete: 0, refill: 2, update: 4 },
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/stale-cache/' },
      poster: 'stale',
    },
  },
  pars,
  games: [game],
  check: {
    coverage: 'default-run',
    reference: 'memcached',
    result:
      'We ran all 10 orders on memcached 1.6.18, for each of the three writers, with and without leases. All 60 runs left the same value in the cache as our simulation.',
    limits:
      'The database was a variable. The simulation has one reader and one writer, and its entries never expire.',
  },
});
