import { definePiece } from '../../kit/piece.ts';
import { configSchema, poolerEngine } from './engine.ts';
import listing from './listing.ts';
import type { Pool } from './model.ts';

const [A, B, C] = [0, 1, 2];

const RUN = {
  configSchema,
  describeConfig: ({ mode }: Pool['config']) => ({
    title: `In ${mode} mode`,
    summary: 'Three clients share two server connections through PgBouncer.',
  }),
};

const LEAK = {
  set: [{ type: 'set', client: A }],
  leaked: [
    { type: 'begin', client: B },
    { type: 'show', client: B },
  ],
  lost: [{ type: 'show', client: A }],
} as const;

export default definePiece({
  ...listing,
  figureTitle: 'Clients behind PgBouncer',
  engine: poolerEngine,
  runs: {
    'connection-pool-sharing': {
      ...RUN,
      title: 'Sharing two connections',
      config: { mode: 'transaction' },
      script: {
        busy: [{ type: 'begin', client: [A, B] }],
        waiting: [{ type: 'show', client: C }],
        reused: [{ type: 'commit', client: B }],
        idle: [{ type: 'commit', client: A }],
        ...LEAK,
      },
      poster: 'lost',
      storyPause: 'idle',
      phases: { 'clients take turns': 0, 'a setting leaks': 'set' },
      opening: {
        from: 'set',
        prompt:
          'Client A set a timeout on connection 1, and released the connection. Does each client keep its own settings?',
        buttonLabel: 'Read the timeouts',
      },
      next: { buttonLabel: 'Try SET LOCAL', scenario: 'connection-pool-local', from: 0 },
    },
    'connection-pool': {
      ...RUN,
      title: 'A setting leaks',
      config: { mode: 'transaction' },
      script: LEAK,
      poster: 'lost',
      phases: { 'A sets a timeout': 0, 'B and A read it': 2 },
      opening: {
        from: 'set',
        prompt: 'Client A has set a statement timeout of 5 s. Which client will get that timeout?',
        buttonLabel: 'Read the timeouts',
      },
      next: { buttonLabel: 'Try SET LOCAL', scenario: 'connection-pool-local', from: 0 },
    },
    'connection-pool-lock': {
      ...RUN,
      title: 'Two clients hold one lock',
      summary: 'An advisory lock belongs to a server connection, which another client uses next.',
      config: { mode: 'transaction' },
      script: {
        locked: [{ type: 'lock', client: A }],
        shared: [
          { type: 'begin', client: B },
          { type: 'lock', client: B },
        ],
        stuck: [{ type: 'unlock', client: A }],
      },
      poster: 'shared',
    },
    'connection-pool-local': {
      ...RUN,
      title: 'SET LOCAL',
      summary: 'A setting made with SET LOCAL ends with its transaction, so it cannot leak.',
      config: { mode: 'transaction' },
      script: {
        applied: [
          { type: 'begin', client: A },
          { type: 'local', client: A },
          { type: 'show', client: A },
        ],
        cleared: [
          { type: 'commit', client: A },
          { type: 'show', client: B },
        ],
      },
      poster: 'cleared',
    },
    'connection-pool-session': {
      ...RUN,
      title: 'Session mode',
      summary: 'In session mode nothing leaks, but a third client waits until another disconnects.',
      config: { mode: 'session' },
      script: {
        kept: Object.values(LEAK).flat(),
        waiting: [{ type: 'show', client: C }],
        reset: [{ type: 'disconnect', client: A }],
      },
      poster: 'waiting',
    },
  },
  check: {
    coverage: 'default-run',
    reference: 'PgBouncer 1.18',
    result:
      'We ran the figure’s five examples and 510 other statements through PgBouncer 1.18 with PostgreSQL 15.18. The same clients waited, and each statement had the same server connection and result.',
    limits:
      'Only one example uses session mode. Rollbacks, prepared statements and PgBouncer’s timeouts are not modelled.',
  },
});
