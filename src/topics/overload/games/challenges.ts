import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { countCohorts } from '../engine/measure.ts';
import type { Trace } from '../engine/trace.ts';
import days from './days.json' with { type: 'json' };
import {
  countLostOnCall,
  isOnCallJudged,
  isPlanFinal,
  type OnCallAction,
  type OnCallState,
  onCallEngine,
  solveOnCall,
} from './on-call.ts';
import pars from './pars.json' with { type: 'json' };
import {
  isStopJudged,
  type StopGameAction,
  type StopGameState,
  solveStopGame,
  stopGameEngine,
} from './shortest-stop.ts';

/** Formats a run as one square for every five seconds: green if nearly all were answered. */
const formatSquares = ({ trace }: { readonly trace: Trace }): string =>
  countCohorts(trace, 5000)
    .filter(({ arrived }) => arrived > 0)
    .map(({ arrived, answered }) => (answered >= 0.9 * arrived ? '🟩' : answered > 0 ? '🟨' : '🟥'))
    .join('');

const GAME_SCENARIO = { config: null, course: () => null, maxFrames: 12, poster: 0 };

const onCall: Challenge<OnCallState, OnCallAction> = {
  id: 'on-call',
  title: 'On call',
  scenario: defineScenario(onCallEngine, {
    ...GAME_SCENARIO,
    id: 'on-call',
    title: 'On call',
    summary: 'A server has been stuck for ten seconds. Bring it back with two presses.',
    figures: ['OnCall'],
  }),
  figure: 'OnCall',
  goal: 'Bring the server back, and lose nobody who comes from now on.',
  rules:
    'It has been stuck for ten seconds. Callers try four times, and wait 1, 2 and 4 seconds in between. You have two presses, a second apart.',
  initialCaption: 'Your phone has just woken you. What do you press first?',
  answersAreFinal: true,
  reply: (state) => (isPlanFinal(state) && !isOnCallJudged(state) ? { type: 'watch' } : null),
  moveCost: ({ action }) => (action?.type === 'press' ? 1 : 0),
  isWon: (state) => isOnCallJudged(state) && countLostOnCall(state.trace) === 0,
  par: pars['on-call'],
  loadSolver: async () => solveOnCall,
  goalPhrase: { imperative: 'Bring it back', past: 'Brought it back' },
  debrief: {
    lesson: 'Get rid of the line, and keep it from coming back.',
    explanation:
      'The line is full of callers who have left, so it has to go. But those who were thrown out return with their retries, and build it again unless the server has more room to work or less room to wait.',
    section: 'getting-it-back',
  },
  shareText: formatSquares,
};

const shortestStop: Challenge<StopGameState, StopGameAction> = {
  id: 'shortest-stop',
  title: 'The shortest stop',
  scenario: defineScenario(stopGameEngine, {
    ...GAME_SCENARIO,
    id: 'shortest-stop',
    title: 'The shortest stop',
    summary: 'Callers come by chance. Find the moment at which the shortest stop ends the server.',
    figures: ['ShortestStop'],
  }),
  figure: 'ShortestStop',
  goal: 'Stop the server once, so that it never comes back.',
  rules:
    'Callers come to a server by chance, other ones each day. You choose when to stop it, and each tenth of a second that the stop lasts is a move.',
  initialCaption: 'Each mark is a caller. Where would a stop hurt most?',
  answersAreFinal: true,
  reply: (state) => (state.stop && !isStopJudged(state) ? { type: 'watch' } : null),
  moveCost: ({ action }) => (action?.type === 'stop' ? action.tenths : 0),
  isWon: (state) => isStopJudged(state) && state.isFatal,
  par: pars['shortest-stop'],
  loadSolver: async () => solveStopGame,
  findDailyPositions: async () => days.map(([day]) => ({ type: 'set-up', day: day! })),
  goalPhrase: { imperative: 'End it', past: 'Ended it' },
  debrief: {
    lesson: 'A stop shorter than the timeout is enough, if a crowd follows it.',
    explanation:
      'What counts is whether the wait in line reaches the timeout, and chance adds to the line as a stop does. So a server can survive the same pause a hundred times, and die of the next.',
    section: 'where-is-the-edge',
  },
  shareText: formatSquares,
};

export const challenges: readonly AnyChallenge[] = [onCall, shortestStop];
