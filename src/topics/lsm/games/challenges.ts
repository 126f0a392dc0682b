import type { Challenge } from '#core/challenge.ts';
import { defineScenario, findViolation } from '#core/engine.ts';
import { type BreakableRule, createTinyConfig, RULE_EXPERIMENTS } from '../engine/sim/breakable.ts';
import { simEngine } from '../engine/sim/engine.ts';
import { getAutomaticAction } from '../engine/sim/tiny-game.ts';
import type { SimAction, SimState } from '../engine/sim/types.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeOptions {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly rule: BreakableRule;
  readonly goal: string;
  readonly rules: string;
  readonly goalPhrase: Challenge<SimState, SimAction>['goalPhrase'];
  readonly debrief: Challenge<SimState, SimAction>['debrief'];
}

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
    par: pars[options.id],
    refusalReason: ({ seq, snapshots }, { type }) => {
      if (!moves.includes(type)) return 'That is no move of this game.';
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
    title: 'A store without a log',
    rule: 'skip-log',
    goal: 'Make the store lose a write that it has answered.',
    rules: 'This store keeps new writes in memory, and writes no log. It has one key.',
    goalPhrase: { imperative: 'Lose an answered write', past: 'Lost an answered write' },
    debrief: {
      lesson: 'Answer only what is in the log.',
      explanation:
        'Memory does not survive a crash. A record at the end of a file does, and costs little.',
      section: 'the-memtable-and-the-moment-of-the-answer',
    },
  }),
  createChallenge({
    id: 'changed-past',
    title: 'A merge that forgets its readers',
    rule: 'ignore-snapshots',
    goal: 'Change what a reader sees, though it holds a snapshot.',
    rules:
      'A snapshot promises a reader that the store stays as it is. Merges of this store do not ask who is reading. It has one key.',
    goalPhrase: { imperative: 'Change the past', past: 'Changed the past' },
    debrief: {
      lesson: 'A merge may drop only what no snapshot can see.',
      explanation:
        'That is why one forgotten snapshot makes a store grow: everything behind it has to stay.',
      section: 'snapshots-deletes-under-a-reader',
    },
  }),
  createChallenge({
    id: 'key-returns',
    title: 'A delete that is dropped too early',
    rule: 'drop-tombstones-early',
    goal: 'Delete the key, and make it come back.',
    rules:
      'A delete is an entry that hides older ones. This store drops it in its first merge, whatever lies further down. It has one key.',
    goalPhrase: { imperative: 'Bring a key back', past: 'Brought a key back' },
    debrief: {
      lesson: 'A delete has to stay until nothing is left that it hides.',
      explanation:
        'Older versions can lie several levels below. Redpanda and others have met this in their own stores.',
      section: 'merging-entry-by-entry',
    },
  }),
];
