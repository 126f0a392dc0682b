import type { Challenge } from '../../lab/challenge.ts';
import { defineScenario } from '../../lab/engine.ts';
import { bestOf } from './engine/mend/changes.ts';
import { isMended, type MendAction, type MendState, mendEngine } from './engine/mend/engine.ts';
import type { Trial } from './engine/trial/engine.ts';
import pars from './pars.json' with { type: 'json' };
import { yoursScenarios } from './yours-scenarios.ts';

interface Told {
  readonly id: keyof typeof pars;
  readonly title: string;
  /** Which of the accidents. */
  readonly of: string;
  readonly begin: string;
  readonly lesson: string;
  readonly explanation: string;
}

/** Has to be one of several changes; each costs a move, and the next one starts from the beginning. */
function mend({ id, title, of, begin, ...after }: Told): Challenge<MendState, MendAction> {
  const { config } = yoursScenarios.find((each) => each.id === of)!;
  const { txns } = config.own;
  const own = { ...config.own, texts: txns.map((lines: readonly string[]) => lines.join('\n')) };
  const trial: Trial = { ...config, id: 'own', own };
  return {
    id,
    title,
    scenario: defineScenario(mendEngine, {
      config: trial,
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
    initialCaption: begin,
    isWon: isMended,
    par: pars[id],
    answersAreFinal: true,
    loadSolver: async () =>
      function* (state) {
        yield;
        return [{ type: 'change', to: bestOf(state.trial)[0]! }];
      },
    goalPhrase: { imperative: 'Mend it', past: 'Mended' },
    debrief: { ...after, section: 'what-to-do-on-monday' },
    shareText: ({ trial, tried }) =>
      tried.map((change) => (bestOf(trial).includes(change) ? '✅' : '❌')).join(''),
  };
}

/** In the order in which they build on each other. */
export const mending: readonly Challenge<MendState, MendAction>[] = [
  mend({
    id: 'mend-a-counter',
    title: 'Mend it: a lost update',
    of: 'lost-addition',
    begin:
      'Both read x, add 10 and write it back, and one addition is lost. What would you change?',
    lesson: 'Let the database compute.',
    explanation:
      'A statement such as “set n = n + 10” leaves nothing between reading and writing. A lock works too, but there is more to wait for, and a shared lock ends in deadlocks.',
  }),
  mend({
    id: 'mend-on-call',
    title: 'Mend it: two doctors',
    of: 'on-call',
    begin: 'Each doctor leaves if two are on call, and then nobody is. What would you change?',
    lesson: 'Lock every row that you decide by.',
    explanation:
      'Each doctor changes a row of their own, so the changes never collide. With “for update” the second one waits, and then sees who is left. With “for share” both get the lock, and then wait for each other.',
  }),
  mend({
    id: 'mend-a-booking',
    title: 'Mend it: a double booking',
    of: 'yours',
    begin: 'Both look for a booking, find none, and book. What would you change?',
    lesson: 'Nobody can lock a row that is not there.',
    explanation:
      '“for update” locks the rows that it finds, and here it finds none. So both lock something that is there already, such as the room. A unique key keeps the second one out as well, with an error that your program has to catch.',
  }),
  mend({
    id: 'mend-a-lock',
    title: 'Mend it: a lock that does not help',
    of: 'booking-with-lock',
    begin:
      'Both lock the room first, at repeatable read, and still both book. What would you change?',
    lesson: 'More is not always safer.',
    explanation:
      'At repeatable read the snapshot is taken when the locking line begins. By the time the lock is free it is old, and the other’s booking is not in it. At read committed the next line looks again.',
  }),
  mend({
    id: 'mend-a-report',
    title: 'Mend it: a report in between',
    of: 'half-a-transfer',
    begin:
      'A report reads two accounts while money moves from one to the other. What would you change?',
    lesson: 'Give a report one snapshot for all its lines.',
    explanation:
      'At read committed each line sees the newest rows, and the second line may see more than the first. From repeatable read on, PostgreSQL keeps one picture for the whole transaction, and nobody waits for it.',
  }),
];
