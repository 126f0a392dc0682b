import { range } from 'd3-array';
import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { adversaryEngine } from '../engine/adversary/engine.ts';
import { countMoves } from '../engine/adversary/solve.ts';
import type { AdversaryAction, AdversaryState, CandidateRule } from '../engine/adversary/types.ts';
import { listProposals } from '../engine/spec/messages.ts';
import { createModelConfig } from '../engine/spec/model-config.ts';
import { formatEmojiBoard } from './emoji-board.ts';
import { explainAgreement } from './failures.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly broken: CandidateRule;
  /** First hint. It must not name the disabled rule. */
  readonly idea: string;
  readonly lesson: string;
  readonly explanation: string;
}

/** Lists the ballots that have been skipped, or whose proposer was paused before its proposal. */
function listAbandoned({ spec: { messages }, activeBallot }: AdversaryState): readonly number[] {
  const latest = messages.findLast(({ type }) => type === '1a')!.ballot;
  return range(latest + 1).filter(
    (ballot) => ballot !== activeBallot && listProposals(messages, ballot).length === 0,
  );
}

function createAdversaryChallenge({
  id,
  title,
  broken,
  idea,
  ...debrief
}: ChallengeSpec): Challenge<AdversaryState, AdversaryAction> {
  return {
    id,
    title,
    scenario: defineScenario(adversaryEngine, {
      config: createModelConfig({ acceptors: 3, values: 2, ballots: 3, broken }),
      course: () => null,
      maxFrames: 160,
      id,
      title,
      summary: 'You deliver the messages of Paxos, and one rule is off.',
      figures: ['Saboteur'],
      poster: 0,
    }),
    figure: 'Saboteur',
    goal: 'Get two different values chosen.',
    rules:
      'You are the network, and the nodes reply by themselves. One of their rules is off: find out which.',
    initialCaption:
      'Press a card to deliver it. Pause a proposer to start the next ballot. Only messages that nodes send count as moves.',
    isWon: ({ spec, guesses }) => guesses.some((rule) => rule === spec.board.broken),
    idea,
    explainFailure(frames, isLost) {
      const { state } = frames.at(-1)!;
      return isLost ? explainAgreement(state.spec, listAbandoned(state)) : null;
    },
    par: pars[id],
    moveCost: ({ events }) => countMoves(events),
    loadSolver: async () => (await import('../engine/adversary/solve.ts')).findCheapestSolution,
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    debrief: { ...debrief, section: 'model-checking-what-breaks-without-each-rule' },
    shareText: ({ spec }) => formatEmojiBoard(spec),
  };
}

/** Challenges of `adversaryEngine`. Their titles must not reveal the disabled rule. */
export const adversaryChallenges: readonly Challenge<AdversaryState, AdversaryAction>[] = [
  createAdversaryChallenge({
    id: 'saboteur',
    title: 'Sabotage Paxos, board one',
    broken: 'break-promise',
    idea: 'Hold back the accept cards of one ballot until the next has its promises, and watch what the acceptors do with them.',
    lesson: 'An acceptor keeps its promise, however late a message arrives.',
    explanation:
      'The late accept message was for a ballot below the acceptor’s promise. A newer proposer had relied on that promise and proposed a different value.',
  }),
  createAdversaryChallenge({
    id: 'saboteur-2',
    title: 'Sabotage Paxos, board two',
    broken: 'ignore-votes',
    idea: 'Get a value chosen, pause its proposer, and compare the next proposal with its promises.',
    lesson: 'A proposer must adopt a reported value.',
    explanation:
      'A promise reported a value, but the new proposer proposed its own. The reported value was already chosen.',
  }),
  createAdversaryChallenge({
    id: 'saboteur-3',
    title: 'Sabotage Paxos, board three',
    broken: 'copy-any',
    idea: 'Give the third proposer two different reports, and try both orders of arrival.',
    lesson: 'Adopt the reported value with the highest ballot.',
    explanation:
      'The last proposer received two reports and adopted the lower ballot’s value, because it arrived first. Random tests seldom find this, since it needs three ballots and one particular order of replies.',
  }),
  createAdversaryChallenge({
    id: 'saboteur-4',
    title: 'Sabotage Paxos, board four',
    broken: 'lower-overwrites',
    idea: 'Let an acceptor that has missed a prepare accept two ballots, the higher one first. What does it report afterwards?',
    lesson: 'A late accept message must not overwrite a higher ballot’s value.',
    explanation:
      'An acceptor accepted a value in a high ballot, and then overwrote it with one from a late message. Its next promise reported only the lower ballot. Accepting a value has to close all lower ballots, as a promise does.',
  }),
];
