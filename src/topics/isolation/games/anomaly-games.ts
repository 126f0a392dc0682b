import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { CASES } from '../engine/cases.ts';
import { isolationEngine } from '../engine/engine.ts';
import { getSerialMatch } from '../engine/serializability.ts';
import type { State } from '../engine/state.ts';
import { hasSwitched } from './fewest-switches.ts';
import pars from './pars.json' with { type: 'json' };

interface GameOptions {
  readonly id: keyof typeof pars;
  readonly title: string;
  /** ID in `CASES`. */
  readonly case: string;
  readonly level: 'read-committed' | 'repeatable-read';
  readonly goal: string;
  readonly rules: string;
  readonly goalPhrase: Challenge<State, never>['goalPhrase'];
  readonly debrief: Challenge<State, never>['debrief'];
}

const MOVE_RULE = 'Press a console to send its next line. Each change of console is a move.';

/**
 * Defines a game in which the player interleaves transactions to get a non-serializable outcome.
 */
function defineAnomalyGame({
  case: id,
  level,
  ...options
}: GameOptions): Challenge<State, { readonly txn: number }> {
  const { start, txns } = CASES.find((each) => each.id === id)!;
  return {
    ...options,
    rules: `${options.rules} ${MOVE_RULE}`,
    scenario: defineScenario(isolationEngine, {
      id: options.id,
      title: options.title,
      summary: options.rules,
      config: { start, txns, system: 'postgresql-15', level, story: id },
      course: () => null,
      maxFrames: 20,
      figures: ['Break'],
      poster: 0,
    }),
    figure: 'Break',
    initialCaption: 'Nobody has sent a line yet.',
    isWon: (state) => typeof getSerialMatch(state) === 'string',
    moveCost: ({ state }) => Number(hasSwitched(state)),
    par: pars[options.id],
    loadSolver: async () => (await import('./fewest-switches.ts')).solveFewestSwitches,
    shareText: ({ sendOrder }) => sendOrder.map((txn) => ['🔵', '🟥', '🔺', '🔶'][txn]).join(''),
  };
}

export const anomalyGames = [
  defineAnomalyGame({
    id: 'lose-an-addition',
    title: 'Lose an addition',
    case: 'lost-update',
    level: 'read-committed',
    goal: 'Let x end as 60.',
    rules: 'x is 50. Ann and Bob each read it, add 10, and write it back.',
    goalPhrase: { imperative: 'Lose an addition', past: 'Lost an addition' },
    debrief: {
      lesson: 'What you have read is old when you write.',
      explanation:
        'At read committed nobody checks whether the row has changed in between. Let the database add, with v = v + 10, or read with FOR UPDATE.',
      section: 'what-each-level-does',
    },
  }),
  defineAnomalyGame({
    id: 'nobody-on-call',
    title: 'Nobody on call',
    case: 'doctors-rows',
    level: 'repeatable-read',
    goal: 'Leave nobody on call.',
    rules: 'Ann and Bob each look who is on call, and leave if there are two.',
    goalPhrase: { imperative: 'Leave nobody on call', past: 'Nobody on call' },
    debrief: {
      lesson: 'Two who change different rows do not collide.',
      explanation:
        'Each of them changes only a row of their own, so repeatable read sees nothing wrong. Serializable also remembers what they have read.',
      section: 'one-order-line-by-line',
    },
  }),
  defineAnomalyGame({
    id: 'booked-twice',
    title: 'Booked twice',
    case: 'booking',
    level: 'repeatable-read',
    goal: 'Let both have the room at 7 o’clock.',
    rules: 'Ann and Bob each look whether the room is free, and book it if it is.',
    goalPhrase: { imperative: 'Book a room twice', past: 'Booked twice' },
    debrief: {
      lesson: 'A row that is not there cannot be locked.',
      explanation:
        'Both have looked for a booking and found none. A unique key on room and hour lets only one of them in, at every level.',
      section: 'what-to-do-on-monday',
    },
  }),
  defineAnomalyGame({
    id: 'ruin-the-report',
    title: 'Ruin the report',
    case: 'read-only',
    level: 'repeatable-read',
    goal: 'Let the report say that Ann came first, and the fee that Bob did.',
    rules: 'Ann pays in 20. Bob takes out 10, with a fee if he sees less. Cleo prints a report.',
    goalPhrase: { imperative: 'Ruin a report', past: 'Ruined a report' },
    debrief: {
      lesson: 'Even somebody who only reads can make an order impossible.',
      explanation:
        'Without the report it is as if Bob had come first. The report has seen Ann’s money and not Bob’s change, and so it says the opposite.',
      section: 'the-report-that-ruins-it',
    },
  }),
  defineAnomalyGame({
    id: 'two-stories',
    title: 'Two stories',
    case: 'long-fork',
    level: 'read-committed',
    goal: 'Let Cleo see one write first, and Dan the other.',
    rules: 'Cleo reads x and then y, and Dan reads y and then x.',
    goalPhrase: { imperative: 'Tell two stories', past: 'Told two stories' },
    debrief: {
      lesson: 'At read committed, each line sees another moment.',
      explanation:
        'Two readers who look twice can disagree about what happened first. With one snapshot for all of their lines they cannot.',
      section: 'what-each-level-does',
    },
  }),
];
