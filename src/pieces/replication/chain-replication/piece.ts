import type { CourseContext } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import {
  type ChainAction,
  type ChainConfig,
  type ChainState,
  chainEngine,
  configSchema,
} from './engine.ts';
import { game } from './game.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

const [A, B, C, D] = [0, 1, 2, 3];

/** Write 1 completes, writes 2 to 5 get as far as D, C, B and A, and the reader reads. */
const START: readonly ChainAction[] = [
  { type: 'write' },
  ...[A, B, C].map((from) => ({ type: 'deliver', from, to: from + 1 }) as const),
  { type: 'drain' },
  { type: 'write' },
  { type: 'pipeline' },
  { type: 'pipeline' },
  { type: 'pipeline' },
  { type: 'read', server: A },
];

const isFrame =
  (at: number) =>
  ({ index }: { readonly index: number }) =>
    index === at;

function defineRun(ending: readonly ChainAction[], settings: Partial<ChainConfig>) {
  const script = [...START, ...ending];
  const config: ChainConfig = { readsFrom: 'tail', resends: true, ...settings };
  return {
    config,
    configSchema,
    course(
      { needsRepair, chain }: ChainState,
      { actionCount, hasDeviated }: CourseContext,
    ): ChainAction | null {
      if (!hasDeviated) return script[actionCount] ?? null;
      if (needsRepair) return { type: 'repair' };
      return chain.messages.length > 0 ? { type: 'advance' } : null;
    },
    labels: {
      committed: isFrame(4),
      acked: isFrame(5),
      read: isFrame(10),
      finished: isFrame(script.length),
    },
    phases: { 'one write': 0, pipeline: 'acked' },
    poster: 'finished',
  };
}

function defineCrash(server: number, resends = true) {
  const run = defineRun(
    [
      { type: 'crash', server },
      { type: 'repair' },
      { type: 'advance' },
      { type: 'advance' },
      { type: 'drain' },
    ],
    { resends },
  );
  return {
    ...run,
    labels: { ...run.labels, crashed: isFrame(11), repaired: isFrame(12) },
    phases: { ...run.phases, crash: 'read', repair: 'repaired' },
    poster: resends ? 'repaired' : 'finished',
  };
}

export default definePiece({
  ...listing,
  figureTitle: 'A chain of four servers',
  engine: chainEngine,
  runs: {
    'chain-replication': {
      ...defineCrash(C),
      title: 'A middle server fails',
      isNarrated: true,
      opening: {
        from: 'read',
        prompt: 'Writes 3, 4 and 5 are on their way to the tail. Are any lost if C crashes now?',
        buttonLabel: 'Crash server C',
      },
      next: { buttonLabel: 'Turn resending off', scenario: 'chain-replication-gap', from: 11 },
      poster: 'finished',
    },
    'chain-replication-gap': {
      ...defineCrash(C, false),
      title: 'Without resending',
      summary: 'B resends nothing after C’s crash, so D skips two writes.',
      expectedViolations: ['no-skipped-write'],
    },
    'chain-replication-head': {
      ...defineCrash(A),
      title: 'The head fails',
      summary: 'B becomes the head, and a write that only A had is lost.',
    },
    'chain-replication-tail': {
      ...defineCrash(D),
      title: 'The tail fails',
      summary: 'C becomes the tail, and commits all its writes.',
    },
    'chain-replication-any': {
      ...defineRun([{ type: 'read', server: D }], { readsFrom: 'any' }),
      title: 'Reads at any server',
      summary: 'The reader gets 5 from the head, and then 2 from the tail.',
      next: { buttonLabel: 'Use CRAQ', scenario: 'chain-replication-craq', from: 9 },
      expectedViolations: ['monotonic-reads'],
    },
    'chain-replication-craq': {
      ...defineRun([{ type: 'drain' }, { type: 'read', server: A }], { readsFrom: 'craq' }),
      title: 'Reads with CRAQ',
      summary: 'The head checks with the tail until its newest write is acknowledged.',
    },
  },
  pars,
  games: [game],
  check: {
    coverage: 'none',
    result:
      'The rules follow van Renesse and Schneider’s paper. In every schedule of three writes and one crash, each server holds a prefix of its predecessor’s writes, and a CRAQ read equals the tail’s value.',
    limits:
      'Reads and repairs take one step, the master is never wrong, and no server joins the chain.',
  },
});
