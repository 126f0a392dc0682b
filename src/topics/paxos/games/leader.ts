import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import type { SlicedTask } from '#core/slices.ts';
import { INITIAL_CAPTION } from '../engine/leader/captions.ts';
import {
  getNextVoter,
  isSolved,
  type LeaderAction,
  leaderEngine,
} from '../engine/leader/engine.ts';
import { listSafeValues, type Position } from '../engine/leader/position.ts';
import type { LeaderState } from '../engine/leader/types.ts';
import { NONE } from '../engine/spec/types.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly position: Position;
  readonly lesson: string;
  readonly explanation: string;
}

const [GREEN, BLUE, RED] = [0, 1, 2];

function createLeaderChallenge({
  id,
  title,
  position,
  ...debrief
}: ChallengeSpec): Challenge<LeaderState, LeaderAction> {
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
    initialCaption: INITIAL_CAPTION,
    isWon: isSolved,
    par: pars[id],
    answersAreFinal: true,
    refusalReason: (_, { type }) => (type === 'set-up' ? 'That is no move of this game.' : null),
    reply: (state) => {
      const member = getNextVoter(state);
      return member === null ? null : { type: 'vote', member };
    },
    moveCost: ({ action }) => (action?.type === 'choose' ? 1 : 0),
    loadSolver: async () => solve,
    goalPhrase: { imperative: 'Get it right', past: 'Got it right' },
    debrief: { ...debrief, section: 'proposals-which-colour' },
    shareText: (state) =>
      state.triedValues.map((_, at) => (at < state.triedValues.length - 1 ? '❌' : '✅')).join(''),
  };
}

/** Returns the outstanding votes, followed by the safe proposal. */
function* solve(state: LeaderState): SlicedTask<unknown, readonly LeaderAction[]> {
  const votes: LeaderAction[] = [];
  let current = state;
  for (let member = getNextVoter(current); member !== null; member = getNextVoter(current)) {
    votes.push({ type: 'vote', member });
    current = leaderEngine.step(current, votes.at(-1)!).state;
    yield;
  }
  return [...votes, { type: 'choose', value: listSafeValues(state.position)[0]! }];
}

const ownVoteChallenge = createLeaderChallenge({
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

/** Challenges of `leaderEngine`; each builds on the previous one. */
export const leaderChallenges: readonly Challenge<LeaderState, LeaderAction>[] = [
  ownVoteChallenge,
  createLeaderChallenge({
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
  createLeaderChallenge({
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
  createLeaderChallenge({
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
    ...ownVoteChallenge,
    id: 'position-of-the-day',
    title: 'Position of the day',
    refusalReason: () => null,
    findDailyPositions: async () =>
      (await import('../engine/leader/daily-positions.ts'))
        .listDailyPositions()
        .map((position) => ({ type: 'set-up', position }) as LeaderAction),
    debrief: {
      ...ownVoteChallenge.debrief,
      lesson: 'Take over the latest vote you hear of.',
      explanation:
        'The machines that you did not hear may have cast the votes that were missing for it. Your own vote, the colour that most report and the one that you heard of first can all be out of date.',
    },
  },
];
