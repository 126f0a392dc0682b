import { definePiece } from '../../kit/piece.ts';
import { createPlannedCourse } from '../../kit/plan.ts';
import { configSchema, type LockAction, lockEngine } from './engine.ts';
import listing from './listing.ts';
import { isDeadlocked, isSerializable, listBlockers, listWaits, TRANSACTIONS } from './model.ts';
import pars from './pars.json' with { type: 'json' };

const run = (...numbers: number[]): LockAction[] =>
  numbers.map((number) => ({ type: 'run', transaction: number - 1 }));
const ONE_WAIT = run(1, 3, 3, 1, 1, 3);
const CYCLE = run(1, 2, 3, 3, 4, 1, 2, 1, 2, 3, 4);

export default definePiece({
  ...listing,
  figureTitle: 'Four transactions, three rows',
  engine: lockEngine,
  runs: {
    'two-phase-locking': {
      title: 'A deadlock of three',
      config: { releasesEarly: false, deadlocks: 'detect' },
      configSchema,
      course: createPlannedCourse(lockEngine, [...ONE_WAIT, { type: 'restart' }, ...CYCLE]),
      labels: {
        waits: ({ state }) => listWaits(state).length > 0,
        released: ({ state }) => state.statuses.includes('committed'),
        again: ({ action }) => action?.type === 'restart',
        queued: ({ state }) => listBlockers(state, 3).length > 0,
        deadlock: ({ state }) => isDeadlocked(state),
        aborted: ({ state }) => state.statuses.includes('aborted'),
        end: ({ state }) => !state.statuses.includes('open'),
      },
      phases: { 'one waits': 0, deadlock: 'again', abort: 'aborted' },
      opening: {
        from: 13,
        prompt:
          'T1, T3 and T4 are waiting for locks. Next, T2 needs row z, which T3 holds. Can all four commit?',
        buttonLabel: 'Request the lock',
      },
      isNarrated: true,
      storyPause: 'deadlock',
      next: { buttonLabel: 'Try wound-wait', scenario: 'two-phase-locking-wound-wait', from: 0 },
      poster: 'deadlock',
    },
    'two-phase-locking-wound-wait': {
      title: 'Wound-wait',
      summary: 'An older transaction aborts a younger one instead of waiting, so no cycle forms.',
      config: { releasesEarly: false, deadlocks: 'wound-wait' },
      configSchema,
      course: createPlannedCourse(lockEngine, CYCLE),
      labels: { wounded: ({ state }) => state.victims.length > 0 },
      poster: 'wounded',
    },
    'two-phase-locking-early-release': {
      title: 'Early release',
      summary: 'If locks are released after each operation, the result may match no serial order.',
      config: { releasesEarly: true, deadlocks: 'detect' },
      configSchema,
      course: createPlannedCourse(lockEngine, CYCLE),
      labels: { cycle: ({ state }) => !isSerializable(state) },
      expectedViolations: ['serializable'],
      poster: 'cycle',
    },
  },
  pars,
  games: [
    {
      id: 'everybody-waits',
      title: 'Block all four transactions',
      goal: 'Make all four transactions wait for a lock at the same time.',
      rules:
        'Press T1, T2, T3 or T4 to run that transaction’s underlined line. A read takes a shared lock (S), and a write takes an exclusive lock (X). Locks are kept until the commit, and deadlock detection is off.',
      initialCaption: 'No row is locked yet.',
      config: { releasesEarly: false, deadlocks: 'ignore' },
      isWon: (state) => TRANSACTIONS.every((each) => listBlockers(state, each).length > 0),
      refusalReason: (_, { type }) => (type === 'run' ? null : 'Run a line of a transaction.'),
      goalPhrase: { imperative: 'Block all four', past: 'Blocked all four' },
      shareText: () => '🔒🔒🔒 ⏳⏳⏳⏳',
      lesson: 'A deadlock also blocks transactions that are not part of its cycle.',
      explanation:
        'T1, T2 and T3 wait for each other. T4 could share the lock on x with T1, but its request is queued behind T3’s write.',
    },
  ],
  check: {
    coverage: 'default-run',
    reference: 'PostgreSQL 15',
    result:
      'With one locked table for each row, PostgreSQL reports the same waits after every step of the first run, and aborts the same transaction. Three other schedules also agree.',
    limits:
      'Wound-wait and early release were tested only by searching all schedules of the model. Victims do not restart, and locks are never upgraded.',
  },
});
