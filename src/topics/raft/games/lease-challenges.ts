import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import {
  type ReadAction,
  type ReadConfig,
  type ReadState,
  readEngine,
} from '../engine/lease/read.ts';
import { getLeaseStateKey } from '../engine/lease/search.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly rules: string;
  readonly config: ReadConfig;
  readonly lesson: string;
  readonly explanation: string;
}

const isStaleRead = ({ answer }: ReadState): boolean => answer === 'old';

function createStaleReadChallenge({
  id,
  title,
  rules,
  config,
  ...debrief
}: ChallengeSpec): Challenge<ReadState, ReadAction> {
  return {
    id,
    title,
    scenario: defineScenario(readEngine, {
      ...{ id, title, config, summary: rules },
      course: () => null,
      maxFrames: 60,
      figures: ['Reads'],
      poster: 0,
    }),
    figure: 'Reads',
    goal: 'Make A answer with b when B has already put g in its place.',
    rules,
    initialCaption:
      'A leads, and all have just answered it. You are the network and the clock. What happens first?',
    isWon: isStaleRead,
    par: pars[id],
    loadSolver: async () =>
      (await import('#core/search/solver.ts')).createSolver(
        readEngine,
        isStaleRead,
        () => true,
        ({ lease, answer }: ReadState) => `${getLeaseStateKey(lease)}${answer === 'old'}`,
      ),
    goalPhrase: { imperative: 'Read old data', past: 'Read old data' },
    debrief: { ...debrief, section: 'reads-which-leader-do-you-ask' },
    shareText: ({ lease: { rival }, answer }) =>
      `🎩 ${rival === 'leads' ? '🎩' : '⬛'} ${answer === 'old' ? '🟦' : '⬜'}`,
  };
}

export const leaseChallenges: readonly Challenge<ReadState, ReadAction>[] = [
  createStaleReadChallenge({
    id: 'yesterdays-value',
    title: 'Read yesterday’s value',
    rules:
      'A may answer alone for 11 seconds, and the others wait for 11. But A’s clock is a tenth too slow, and theirs are a tenth too fast.',
    config: { guard: 'voters', lease: 11, timeout: 11, error: 10, from: 'sent' },
    lesson: 'A lease is only as good as the two worst clocks.',
    explanation:
      'Both counted to 11, and B was done two seconds before A. With a lease of 9 seconds there is no way to an old value: all have been tried.',
  }),
  createStaleReadChallenge({
    id: 'late-answer',
    title: 'The answer that came late',
    rules:
      'All clocks are right. But A counts its lease from when it hears an answer, and not from when it sent the question.',
    config: { guard: 'voters', lease: 11, timeout: 11, error: 0, from: 'answered' },
    lesson: 'A lease begins when the question is sent.',
    explanation:
      'The others wait from when they took the heartbeat. Their answer may be on its way for as long as the network likes, and meanwhile they have waited enough.',
  }),
];
