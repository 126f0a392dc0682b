import { definePiece } from '../../kit/piece.ts';
import {
  type CacheConfig,
  type CacheState,
  cacheEngine,
  configSchema,
  getTrial,
} from './engine.ts';
import listing from './listing.ts';
import { isAtVictim } from './model.ts';

const DESCRIPTIONS = {
  clock: {
    title: 'Clock sweep',
    summary: 'Usage counts protect the hot pages until index lookups have read 37 cold pages.',
  },
  lru: {
    title: 'LRU eviction',
    summary: 'LRU evicts the hot pages as soon as cold pages have filled the pool.',
  },
  scan: {
    title: 'A scan with a buffer ring',
    summary: 'A sequential scan reuses two buffers, and evicts no hot page.',
  },
  buffered: {
    title: 'With the page cache',
    summary: 'The kernel’s page cache serves the pool’s misses, but most pages are cached twice.',
  },
  direct: {
    title: 'With direct I/O',
    summary: 'Direct I/O bypasses the page cache, so each miss in the pool is a disk read.',
  },
};
const describeConfig = ({ policy, io }: CacheConfig) => DESCRIPTIONS[io ?? policy];

const HOT = { type: 'hot' } as const;
const RUN = {
  configSchema,
  describeConfig,
  script: {
    warm: [HOT, HOT, HOT, HOT, HOT],
    full: [{ type: 'cold', count: 12 }],
    swept: [{ type: 'cold', count: 1 }],
    evicted: [{ type: 'cold', count: [11, 1, 11, 1] }],
    read: [{ type: 'cold', count: 3 }],
    again: [HOT],
  },
  phases: { 'read hot pages': 0, 'read 40 cold pages': 'full' },
} as const;

const TABLE_RUN = {
  configSchema,
  describeConfig,
  script: {
    first: [{ type: 'table', count: 1 }],
    full: [{ type: 'table', count: 15 }],
    evicted: [{ type: 'table', count: 4 }],
    reread: [{ type: 'table', count: 1 }],
    end: [{ type: 'table', count: [3, 16] }],
  },
  phases: { 'first pass': 0, 'second pass': 'reread' },
  poster: 'end',
} as const;

/** Numbers of cold reads at which the run has a frame. */
const STOPS = [12, 13, 24, 36, 37];

/** Reads cold pages in batches, and shows the sweep for each single read step by step. */
function course(state: CacheState) {
  const { config, coldReads } = state;
  const { pool } = getTrial(state);
  if (coldReads === 0 && pool.hits === 0)
    return pool.misses === 0 ? HOT : ({ type: 'reread' } as const);
  const stop = STOPS.find((each) => each > coldReads);
  if (!stop) return null;
  const count = stop - coldReads;
  const mustSweep = config.policy === 'clock' && !pool.buffers.includes(null) && !isAtVictim(pool);
  return count === 1 && mustSweep
    ? ({ type: 'sweep' } as const)
    : ({ type: 'cold', count } as const);
}

export default definePiece({
  ...listing,
  figureTitle: 'A pool of 16 buffers',
  engine: cacheEngine,
  runs: {
    'buffer-pool-laps': {
      ...DESCRIPTIONS.clock,
      title: 'Clock sweep, lap by lap',
      configSchema,
      describeConfig,
      config: { policy: 'clock' },
      course,
      labels: {
        warm: ({ state }) => getTrial(state).pool.hits > 0,
        full: ({ state }) => state.coldReads >= 12,
        swept: ({ state }) => state.coldReads >= 13,
        evicted: ({ state }) => state.coldReads >= 37,
      },
      phases: { 'hot pages': 0, 'cold pages': 'full' },
      poster: 'evicted',
      isNarrated: true,
      opening: {
        from: 'full',
        prompt:
          'The pool is full, and queries now read only new, cold pages. How long do the four hot pages stay?',
        buttonLabel: 'Read cold pages',
      },
      next: { buttonLabel: 'Try a scan', scenario: 'buffer-pool-scan', from: 5 },
    },
    'buffer-pool': {
      ...RUN,
      ...DESCRIPTIONS.clock,
      config: { policy: 'clock' },
      poster: 'again',
      opening: {
        from: 'full',
        prompt:
          'The pool is full. If no query reads the hot pages again, how many cold reads will they survive?',
        buttonLabel: 'Read cold pages',
      },
      next: { buttonLabel: 'Try a scan', scenario: 'buffer-pool-scan', from: 5 },
    },
    'buffer-pool-lru': { ...RUN, ...DESCRIPTIONS.lru, config: { policy: 'lru' }, poster: 'again' },
    'buffer-pool-scan': {
      ...RUN,
      ...DESCRIPTIONS.scan,
      config: { policy: 'scan' },
      poster: 'again',
    },
    'buffer-pool-page-cache': {
      ...TABLE_RUN,
      ...DESCRIPTIONS.buffered,
      config: { policy: 'clock', io: 'buffered' },
      opening: {
        from: 0,
        prompt:
          'Queries read 20 pages twice, but the pool holds only 16. How many reads reach the disk?',
        buttonLabel: 'Read the table',
      },
      next: { buttonLabel: 'Try direct I/O', scenario: 'buffer-pool-direct-io', from: 0 },
    },
    'buffer-pool-direct-io': {
      ...TABLE_RUN,
      ...DESCRIPTIONS.direct,
      config: { policy: 'clock', io: 'direct' },
      opening: {
        from: 0,
        prompt:
          'Queries read 20 pages twice, and bypass the page cache. How many reads reach the disk?',
        buttonLabel: 'Read the table',
      },
    },
  },
  check: {
    coverage: 'partial',
    part: 'the clock sweep with a different workload',
    reference: 'PostgreSQL 15',
    result:
      'We ran 300 page reads and one sequential scan in PostgreSQL 15.18 with 16 buffers. After each operation, its pages and usage counts matched our simulation. For the page cache and direct I/O, PostgreSQL 18.6 on Linux had the same pages in its pool, and as many misses, disk reads and cached pages, after each of the 40 reads.',
    limits:
      'The first test started with a full pool, and did not cover LRU. In the second, the kernel’s read-ahead was off, and its cache was far larger than the figure’s. The figure ignores pages that are in use (pinned) or changed (dirty).',
  },
});
