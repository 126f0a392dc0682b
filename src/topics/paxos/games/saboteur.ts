import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { saboteurEngine } from '../engine/saboteur/engine.ts';
import { countMoves } from '../engine/saboteur/solve.ts';
import type { CandidateRule, SaboteurAction, SaboteurState } from '../engine/saboteur/types.ts';
import { createModelConfig } from '../engine/spec/model-config.ts';
import { formatEmojiBoard } from './emoji-board.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly broken: CandidateRule;
  readonly lesson: string;
  readonly explanation: string;
}

function createSaboteurChallenge({
  id,
  title,
  broken,
  ...debrief
}: ChallengeSpec): Challenge<SaboteurState, SaboteurAction> {
  return {
    id,
    title,
    scenario: defineScenario(saboteurEngine, {
      config: createModelConfig({ acceptors: 3, values: 2, ballots: 3, broken }),
      course: () => null,
      maxFrames: 160,
      id,
      title,
      summary: 'The reader carries the messages of Paxos, and one rule is off.',
      figures: ['Saboteur'],
      poster: 0,
    }),
    figure: 'Saboteur',
    goal: 'Make two colours win.',
    rules:
      'You carry the messages, and machines answer by themselves. One of their rules is off: find out which.',
    initialCaption:
      'R0 leads, and asks for promises. Press a message to deliver it. Whatever a machine says is a move; all that you do is free.',
    isWon: ({ spec, guesses }) => guesses.some((rule) => rule === spec.board.broken),
    par: pars[id],
    moveCost: ({ events }) => countMoves(events),
    loadSolver: async () => (await import('../engine/saboteur/solve.ts')).findCheapestSolution,
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    debrief: { ...debrief, section: 'model-checking-what-breaks-if' },
    shareText: ({ spec }) => formatEmojiBoard(spec),
  };
}

/** Challenges of `saboteurEngine`. Their titles must not reveal the disabled rule. */
export const saboteurChallenges: readonly Challenge<SaboteurState, SaboteurAction>[] = [
  createSaboteurChallenge({
    id: 'saboteur',
    title: 'Saboteur, board one',
    broken: 'break-promise',
    lesson: 'A promise is kept, however late the message.',
    explanation:
      'The vote that you delivered late was for a ballot that its reader had promised to leave alone. A new leader had counted on that promise, and gone its own way.',
  }),
  createSaboteurChallenge({
    id: 'saboteur-2',
    title: 'Saboteur, board two',
    broken: 'ignore-votes',
    lesson: 'A leader that hears of a vote takes it over.',
    explanation:
      'The new leader was told of a vote, and proposed its own colour all the same. It could not know that this vote was one of two that had won.',
  }),
  createSaboteurChallenge({
    id: 'saboteur-3',
    title: 'Saboteur, board three',
    broken: 'copy-any',
    lesson: 'Of all old votes, only the latest counts.',
    explanation:
      'The last leader heard of two votes and took over the older one, since it came first. A test at random hardly ever meets this: it takes three leaders, and the right machine speaking first.',
  }),
  createSaboteurChallenge({
    id: 'saboteur-4',
    title: 'Saboteur, board four',
    broken: 'lower-overwrites',
    lesson: 'A late vote must not hide a newer one.',
    explanation:
      'A machine voted in a later ballot, then read an old message, voted once more, and wrote that over the newer vote. The next leader was told of the old one alone. A vote has to close all earlier ballots, just as a promise does.',
  }),
];
