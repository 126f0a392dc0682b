import type { Challenge } from '../../lab/challenge.ts';
import { defineScenario } from '../../lab/engine.ts';
import type { SlicedTask } from '../../lab/slices.ts';
import { isSettled, type LeaderAction, leaderEngine, voterIn } from './engine/leader/engine.ts';
import { type Position, safeIn } from './engine/leader/position.ts';
import type { LeaderState } from './engine/leader/types.ts';
import { QUESTION } from './engine/leader/words.ts';
import { NONE } from './engine/spec/types.ts';
import pars from './pars.json' with { type: 'json' };

interface Told {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly position: Position;
  readonly lesson: string;
  readonly explanation: string;
}

const [GREEN, BLUE, RED] = [0, 1, 2];

function inTheFog({ id, title, position, ...after }: Told): Challenge<LeaderState, LeaderAction> {
  return {
    id,
    title,
    scenario: defineScenario(leaderEngine, {
      config: position,
      course: () => null,
      maxFrames: 20,
      id,
      title,
      summary: 'A leader of Paxos has heard from two others, and has to propose a colour.',
      figures: ['Leader'],
      poster: 0,
    }),
    figure: 'Leader',
    goal: 'Propose the colour that does no harm.',
    rules:
      'You are R3, one of five machines. Three votes in one ballot save a colour for good. You know your own votes and what two others have told you.',
    initialCaption: QUESTION,
    isWon: isSettled,
    par: pars[id],
    answersAreFinal: true,
    refusalReason: (_, { type }) => (type === 'set-up' ? 'That is no move of this game.' : null),
    reply: (state) => {
      const member = voterIn(state);
      return member === null ? null : { type: 'vote', member };
    },
    moveCost: ({ action }) => (action?.type === 'choose' ? 1 : 0),
    loadSolver: async () => harmless,
    goalPhrase: { imperative: 'Get it right', past: 'Got it right' },
    debrief: { ...after, section: 'proposals-the-rightmost-rule' },
    shareText: (state) =>
      state.tried.map((_, at) => (at < state.tried.length - 1 ? '❌' : '✅')).join(''),
  };
}

/** The votes that are still to come, and then the colour that does no harm. */
function* harmless(state: LeaderState): SlicedTask<unknown, readonly LeaderAction[]> {
  const votes: LeaderAction[] = [];
  let now = state;
  for (let member = voterIn(now); member !== null; member = voterIn(now)) {
    votes.push({ type: 'vote', member });
    now = leaderEngine.step(now, votes.at(-1)!).state;
    yield;
  }
  return [...votes, { type: 'choose', value: safeIn(state.position)[0]! }];
}

const own = inTheFog({
  id: 'leader-in-the-fog',
  title: 'Leader in the fog, board one',
  position: [
    [3, 1, GREEN],
    [0, NONE, NONE],
    [2, 2, BLUE],
  ],
  lesson: 'Your own vote counts like any other.',
  explanation:
    'R2 told you of a vote from a later ballot than yours. Two machines were silent, and with R2 they may have saved that colour. So a leader takes over the latest vote that it hears of, even against its own.',
});

/** In the order in which they build on each other. */
export const leaders: readonly Challenge<LeaderState, LeaderAction>[] = [
  own,
  inTheFog({
    id: 'leader-in-the-fog-2',
    title: 'Leader in the fog, board two',
    position: [
      [3, 0, RED],
      [1, 0, RED],
      [4, 1, GREEN],
    ],
    lesson: 'One late vote beats many early ones.',
    explanation:
      'Two votes for red look like more than one for green. But whoever proposed green in ballot 1 had asked a majority first, and found that red had not won and never would.',
  }),
  inTheFog({
    id: 'leader-in-the-fog-3',
    title: 'Leader in the fog, board three',
    position: [
      [3, 2, BLUE],
      [4, 1, GREEN],
      [0, 1, GREEN],
    ],
    lesson: 'The latest vote decides, whoever cast it.',
    explanation:
      'This time the latest vote was your own. The rule asks for the ballot of a vote alone, and never for who cast it or how many agree.',
  }),
  inTheFog({
    id: 'leader-in-the-fog-4',
    title: 'Leader in the fog, board four',
    position: [
      [3, NONE, NONE],
      [2, NONE, NONE],
      [0, 0, RED],
    ],
    lesson: 'One vote is enough to bind a leader.',
    explanation:
      'Two of three had never voted, and the one vote was from the very first ballot. Still, the two that you did not hear may have voted the same, and three votes save a colour.',
  }),
  {
    ...own,
    id: 'position-of-the-day',
    title: 'Position of the day',
    refusalReason: () => null,
    findDailyPositions: async () =>
      (await import('./engine/leader/traps.ts'))
        .yearOfTraps()
        .map((position) => ({ type: 'set-up', position }) as LeaderAction),
    debrief: {
      ...own.debrief,
      lesson: 'Take over the latest vote you hear of.',
      explanation:
        'The machines that you did not hear may have cast the votes that were missing for it. Your own vote, the colour that most report and the one that you heard of first can all be out of date.',
    },
  },
];
