import { greatest } from 'd3-array';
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
import { valueName } from '../engine/spec/names.ts';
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
      summary: 'A Paxos proposer has a quorum of promises, and has to propose a safe value.',
      figures: ['Leader'],
      poster: 0,
    }),
    figure: 'Leader',
    goal: 'Propose a safe value.',
    rules:
      'You are proposer R3. Three of five acceptors in one ballot choose a value. You know your own state and two promises.',
    initialCaption: INITIAL_CAPTION,
    idea: 'The two acceptors that did not reply may have accepted a reported value too. Compare the ballots of the reports.',
    isWon: isSolved,
    explainFailure: (frames) => explainUnsafeValue(frames.at(-1)!.state),
    par: pars[id],
    answersAreFinal: true,
    refusalReason: (_, { type }) => (type === 'set-up' ? 'That is not a move of this game.' : null),
    reply: (state) => {
      const member = getNextVoter(state);
      return member === null ? null : { type: 'vote', member };
    },
    moveCost: ({ action }) => (action?.type === 'choose' ? 1 : 0),
    loadSolver: async () => solve,
    goalPhrase: { imperative: 'Get it right', past: 'Got it right' },
    debrief: { ...debrief, section: 'level-5-two-reports' },
    shareText: (state) =>
      state.triedValues.map((_, at) => (at < state.triedValues.length - 1 ? '❌' : '✅')).join(''),
  };
}

function explainUnsafeValue({ position, triedValues }: LeaderState): string | null {
  const value = triedValues.at(-1);
  const [, ballot, reported] = greatest(position, ([, each]) => each)!;
  if (value === undefined || ballot === NONE || value === reported) return null;
  return `The highest report, from ballot ${ballot}, is not ${valueName(value)}. With the two acceptors that did not reply, it can be a quorum.`;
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
  title: 'Paxos: which value? Board one',
  position: [
    [3, 1, GREEN],
    [0, NONE, NONE],
    [2, 2, BLUE],
  ],
  lesson: 'Your own accepted value counts like any other report.',
  explanation:
    'R2 reported a value from a higher ballot than yours. Together with the two acceptors that did not reply, R2 may have chosen it. So a proposer adopts the value with the highest ballot, even against its own.',
});

/** Challenges of `leaderEngine`; each builds on the previous one. */
export const leaderChallenges: readonly Challenge<LeaderState, LeaderAction>[] = [
  ownVoteChallenge,
  createLeaderChallenge({
    id: 'leader-in-the-fog-2',
    title: 'Paxos: which value? Board two',
    position: [
      [3, 0, RED],
      [1, 0, RED],
      [4, 1, GREEN],
    ],
    lesson: 'One report from a higher ballot outweighs many from lower ones.',
    explanation:
      'Two acceptors report red, and only one reports green. But the proposer of ballot 1 ran phase 1 before it proposed green, and found that ballot 0 could never choose red.',
  }),
  createLeaderChallenge({
    id: 'leader-in-the-fog-3',
    title: 'Paxos: which value? Board three',
    position: [
      [3, 2, BLUE],
      [4, 1, GREEN],
      [0, 1, GREEN],
    ],
    lesson: 'The highest ballot decides, whichever acceptor reports it.',
    explanation:
      'This time the highest ballot was your own. The rule compares only ballot numbers, and ignores how many acceptors report a value.',
  }),
  createLeaderChallenge({
    id: 'leader-in-the-fog-4',
    title: 'Paxos: which value? Board four',
    position: [
      [3, NONE, NONE],
      [2, NONE, NONE],
      [0, 0, RED],
    ],
    lesson: 'A single report is enough to bind a proposer.',
    explanation:
      'Only one promise reported a value, from ballot 0. But the two acceptors that did not reply may have accepted it too, and three acceptors are a quorum.',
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
      lesson: 'Adopt the reported value with the highest ballot.',
      explanation:
        'The acceptors that did not reply may have completed a quorum for that value. Your own value, the most frequent value and the first or last reply can all be out of date.',
    },
  },
];
