import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import type { Exploration } from '../engine/exploration/engine.ts';
import { type FixAction, type FixState, fixEngine, hasBestFix } from '../engine/fix-game/engine.ts';
import { listBestFixIds } from '../engine/fix-game/options.ts';
import { customScenarios } from '../scenarios/custom.ts';
import pars from './pars.json' with { type: 'json' };

interface GameOptions {
  readonly id: keyof typeof pars;
  readonly title: string;
  /** ID of the example in `customScenarios`. */
  readonly scenarioId: string;
  readonly initialCaption: string;
  readonly lesson: string;
  readonly explanation: string;
}

/**
 * Defines a game of choosing the best fix. Each attempt costs a move and starts from the original
 * transactions.
 */
function defineFixGame({
  id,
  title,
  scenarioId,
  initialCaption,
  ...debrief
}: GameOptions): Challenge<FixState, FixAction> {
  const { config } = customScenarios.find((each) => each.id === scenarioId)!;
  const { txns } = config.own;
  const own = { ...config.own, texts: txns.map((lines: readonly string[]) => lines.join('\n')) };
  const exploration: Exploration = { ...config, id: 'own', own };
  return {
    id,
    title,
    scenario: defineScenario(fixEngine, {
      config: exploration,
      course: () => null,
      maxFrames: 20,
      id,
      title,
      summary: 'Two transactions go wrong, and one thing may be changed.',
      figures: ['Mend'],
      poster: 0,
    }),
    figure: 'Mend',
    goal: 'Find the one change that mends two transactions best.',
    rules:
      'Each tile is one order of their lines. Red ones go wrong, and a cross is an error. Fewest of both wins, and then fewest waits.',
    initialCaption,
    isWon: hasBestFix,
    par: pars[id],
    answersAreFinal: true,
    loadSolver: async () =>
      function* (state) {
        yield;
        return [{ type: 'change', to: listBestFixIds(state.exploration)[0]! }];
      },
    goalPhrase: { imperative: 'Mend it', past: 'Mended' },
    debrief: { ...debrief, section: 'what-to-do-on-monday' },
    shareText: ({ exploration, triedFixIds }) =>
      triedFixIds
        .map((fixId) => (listBestFixIds(exploration).includes(fixId) ? '✅' : '❌'))
        .join(''),
  };
}

/** Fix games, in the order in which they build on each other. */
export const fixGames: readonly Challenge<FixState, FixAction>[] = [
  defineFixGame({
    id: 'mend-a-counter',
    title: 'Mend it: a lost update',
    scenarioId: 'lost-addition',
    initialCaption:
      'Both read x, add 10 and write it back, and one addition is lost. What would you change?',
    lesson: 'Let the database compute.',
    explanation:
      'A statement such as “set n = n + 10” leaves nothing between reading and writing. A lock works too, but there is more to wait for, and a shared lock ends in deadlocks.',
  }),
  defineFixGame({
    id: 'mend-on-call',
    title: 'Mend it: two doctors',
    scenarioId: 'on-call',
    initialCaption:
      'Each doctor leaves if two are on call, and then nobody is. What would you change?',
    lesson: 'Lock every row that you decide by.',
    explanation:
      'Each doctor changes a row of their own, so the changes never collide. With “for update” the second one waits, and then sees who is left. With “for share” both get the lock, and then wait for each other.',
  }),
  defineFixGame({
    id: 'mend-a-booking',
    title: 'Mend it: a double booking',
    scenarioId: 'yours',
    initialCaption: 'Both look for a booking, find none, and book. What would you change?',
    lesson: 'Nobody can lock a row that is not there.',
    explanation:
      '“for update” locks the rows that it finds, and here it finds none. So both lock something that is there already, such as the room. A unique key keeps the second one out as well, with an error that your program has to catch.',
  }),
  defineFixGame({
    id: 'mend-a-lock',
    title: 'Mend it: a lock that does not help',
    scenarioId: 'booking-with-lock',
    initialCaption:
      'Both lock the room first, at repeatable read, and still both book. What would you change?',
    lesson: 'More is not always safer.',
    explanation:
      'At repeatable read the snapshot is taken when the locking line begins. By the time the lock is free it is old, and the other’s booking is not in it. At read committed the next line looks again.',
  }),
  defineFixGame({
    id: 'mend-a-report',
    title: 'Mend it: a report in between',
    scenarioId: 'half-a-transfer',
    initialCaption:
      'A report reads two accounts while money moves from one to the other. What would you change?',
    lesson: 'Give a report one snapshot for all its lines.',
    explanation:
      'At read committed each line sees the newest rows, and the second line may see more than the first. From repeatable read on, PostgreSQL keeps one picture for the whole transaction, and nobody waits for it.',
  }),
];
