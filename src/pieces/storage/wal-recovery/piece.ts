import type { CourseContext, FrameOf } from '#core/engine.ts';
import { definePiece } from '../../kit/piece.ts';
import { isRecovered, isRecovering, type WalState } from './database.ts';
import { configSchema, type WalAction, walEngine } from './engine.ts';
import { game } from './game.ts';
import listing from './listing.ts';
import pars from './pars.json' with { type: 'json' };

type Frame = FrameOf<typeof walEngine>;
const [A, C] = [0, 2];

/** Flushes A after T1's commit. Flushes C and crashes just before T2's. */
function course(state: WalState, { hasDeviated }: CourseContext): WalAction | null {
  const { program, log, dirty } = state;
  if (isRecovering(state)) return { type: 'recover' };
  if (program.length === 0) return null;
  if (hasDeviated) return { type: 'run' };
  if (log.at(-1)?.kind === 'commit' && dirty[A] !== null) return { type: 'flush', page: A };
  if (program.length > 1) return { type: 'run' };
  return dirty[C] === null ? { type: 'crash' } : { type: 'flush', page: C };
}

const defineRun = (logsFirst: boolean) => ({
  config: { logsFirst, hasCheckpoint: true },
  configSchema,
  course,
  labels: {
    committed: ({ state }: Frame) => state.log.at(-1)?.kind === 'commit',
    flushed: ({ state }: Frame) => state.disk[C]!.lsn > 0,
    crashed: ({ state }: Frame) => state.crashCount > 0,
    analysed: ({ state }: Frame) => state.analysis !== null,
    redone: ({ state }: Frame) => state.visits.length === state.analysis?.redo.length,
    recovered: ({ state }: Frame) => isRecovered(state),
  },
  phases: { T1: 0, T2: 5, recovery: 'crashed' },
  poster: 'recovered',
});

export default definePiece({
  ...listing,
  figureTitle: 'Two transfers and a crash',
  hidesPresets: true,
  engine: walEngine,
  runs: {
    'wal-recovery-aries': {
      ...defineRun(true),
      title: 'Redo and undo',
      isNarrated: true,
      opening: {
        from: 'crashed',
        prompt:
          'After a crash, the balances on disk add up to 320 instead of 300. How does the log repair them?',
        buttonLabel: 'Run the recovery',
      },
      next: { buttonLabel: 'Break the rule', scenario: 'wal-recovery-page-first', from: 7 },
    },
    'wal-recovery-page-first': {
      ...defineRun(false),
      title: 'Page before log',
      summary: 'A page reaches the disk before its log record, so recovery cannot undo its change.',
      nextPage: { buttonLabel: 'Play the game', path: '/play/pieces/money-from-a-crash/' },
      expectedViolations: ['only-committed-changes'],
    },
  },
  pars,
  games: [game],
  check: {
    coverage: 'partial',
    part: 'values before and after recovery',
    reference: 'Berkeley DB',
    result:
      'We ran the same transfers and flushes on Berkeley DB 5.3.28, and ended its process at each of 9 points. The values on disk and after recovery were always the same as here.',
    limits:
      'The checkpoint, the LSNs, the three passes and the broken rule were not compared. The simulation omits ARIES’s end records. Its checkpoint has no list of running transactions, because none is running at that point.',
  },
});
