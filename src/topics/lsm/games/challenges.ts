import type { Challenge } from '#core/challenge.ts';
import { defineScenario, findViolation } from '#core/engine.ts';
import { type BreakableRule, createTinyConfig, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { getAutomaticAction } from '../engine/sim/tiny-game.ts';
import type { SimAction, SimState } from '../engine/sim/types.ts';
import { explainDeletedKey, explainKeptSnapshot, explainKeptWrite } from './failures.ts';
import pars from './pars.json' with { type: 'json' };
import { checkRead } from './reads.ts';

interface ChallengeOptions {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly rule: BreakableRule;
  readonly goal: string;
  readonly rules: string;
  readonly idea: string;
  readonly explainFailure: NonNullable<Challenge<SimState, SimAction>['explainFailure']>;
  readonly goalPhrase: Challenge<SimState, SimAction>['goalPhrase'];
  readonly debrief: Challenge<SimState, SimAction>['debrief'];
}

/** The store's rules for flushes and compactions, as `pickFlushLevel` and `TINY_CONFIG` have them. */
const LEVEL_RULES =
  'A flush goes down to L2, but stops above any older SSTable. A compaction needs an SSTable in L0, or a full level: one value fills L1, but a tombstone does not.';

/** Creates a game whose goal is to violate an invariant of a tiny store with one rule disabled. */
function createChallenge({ rule, ...options }: ChallengeOptions): Challenge<SimState, SimAction> {
  const { rules, bounds } = RULE_EXPERIMENTS[rule];
  // The bound suffices to win. Released results may use one write more, so a game allows it.
  const maxWrites = bounds.writes + 1;
  const moves: readonly SimAction['type'][] = [
    'operate',
    'rotate',
    'compact',
    ...(bounds.snapshots > 0 ? (['snapshot'] as const) : []),
    ...(bounds.crashes ? (['crash'] as const) : []),
  ];
  return {
    ...options,
    rules: `${options.rules} You have ${maxWrites} writes.`,
    scenario: defineScenario(simEngine, {
      id: options.id,
      title: options.title,
      summary: options.rules,
      config: createTinyConfig(rules),
      course: () => null,
      maxFrames: 60,
      figures: ['TinyStore'],
      poster: 0,
    }),
    figure: 'TinyStore',
    isWon: (state) => findViolation(simEngine, state) !== null,
    describeWin(state) {
      const { name, expected, actual } = checkRead(state);
      return `${name} should return “${expected}”, but returns “${actual}”.`;
    },
    par: pars[options.id],
    refusalReason: ({ seq, snapshots }, { type }) => {
      if (!moves.includes(type)) return 'That move is not part of this game.';
      if (type === 'operate' && seq >= maxWrites) return 'This game has no more writes.';
      return type === 'snapshot' && snapshots.length > 0 ? 'One snapshot is enough.' : null;
    },
    reply: getAutomaticAction,
    loadSolver: async () => (await import('./solve.ts')).createSolver(moves, maxWrites),
    shareText,
  };
}

/** A square for each file, level by level: red where it holds a delete. */
function shareText({ version }: SimState): string {
  return version.levels
    .slice(0, 3)
    .map((files) =>
      files.length === 0
        ? '⬜'
        : files.map((f) => (f.entries.some((e) => e.type === 'delete') ? '🟥' : '🟦')).join(''),
    )
    .join(' ');
}

export const challenges: readonly Challenge<SimState, SimAction>[] = [
  createChallenge({
    id: 'lost-answer',
    title: 'A store without a write-ahead log',
    rule: 'skip-log',
    goal: 'Make the store lose a write that it has acknowledged.',
    rules:
      'This store acknowledges a write once it is in the memtable, which is in memory until a flush writes it to disk. It has no write-ahead log (WAL).',
    idea: 'A crash erases memory, but not the disk. Where is a write just after it is acknowledged?',
    explainFailure: explainKeptWrite,
    goalPhrase: { imperative: 'Lose an acknowledged write', past: 'Lost an acknowledged write' },
    debrief: {
      lesson: 'Acknowledge a write only after it is in the WAL.',
      explanation:
        'A crash loses the memtable. A record in the WAL survives it, and appending one is cheap.',
      section: 'crash-recovery-the-write-ahead-log',
    },
  }),
  createChallenge({
    id: 'changed-past',
    title: 'A compaction that ignores snapshots',
    rule: 'ignore-snapshots',
    goal: 'Make a snapshot lose the value that it should see.',
    rules: `A snapshot is a fixed view of the store, but this store keeps only the newest version when it merges SSTables. ${LEVEL_RULES}`,
    idea: 'Put the version that the snapshot sees and a newer one into two SSTables, and merge those.',
    explainFailure: explainKeptSnapshot,
    goalPhrase: { imperative: 'Break a snapshot', past: 'Broke a snapshot' },
    debrief: {
      lesson: 'Compaction may drop only the versions that no snapshot sees.',
      explanation:
        'This is why a forgotten snapshot makes a store grow: the old versions have to stay.',
      section: 'tombstones-and-snapshots',
    },
  }),
  createChallenge({
    id: 'key-returns',
    title: 'A tombstone that is dropped too early',
    rule: 'drop-tombstones-early',
    goal: 'Delete the key, and make it come back.',
    rules: `A delete writes a tombstone, which hides older values. This store drops it when it merges two levels, without checking deeper ones. ${LEVEL_RULES}`,
    idea: 'A compaction of L0 reads only L0 and L1. Get the tombstone into L0 while a value is in L2.',
    explainFailure: explainDeletedKey,
    goalPhrase: { imperative: 'Bring a key back', past: 'Brought a key back' },
    debrief: {
      lesson: 'A tombstone must stay until no older value of its key remains.',
      explanation:
        'Older values can be several levels below the tombstone. Redpanda’s storage engine had this bug.',
      section: 'deletes-and-tombstones',
    },
  }),
];
