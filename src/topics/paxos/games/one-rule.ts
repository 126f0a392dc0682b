import type { Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { getRequestedAction } from '../engine/game/protocol.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { listMembers } from '../engine/spec/model-config.ts';
import type { BrokenRule } from '../engine/spec/types.ts';
import { createScriptedGame } from '../scenarios/scripted-game.ts';
import { formatEmojiBoard } from './emoji-board.ts';
import { explainAgreement } from './failures.ts';
import pars from './pars.json' with { type: 'json' };

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly broken: BrokenRule;
  /** Description of the disabled rule; completes “One rule is off: …”. */
  readonly ruleText: string;
  readonly idea: string;
  readonly lesson: string;
  readonly explanation: string;
  /** Anchor of the article's section on the rule. */
  readonly section: string;
}

const ALLOWED_ACTION_TYPES: readonly GameAction['type'][] = ['ask', 'promise', 'propose', 'vote'];

/** A press on a card that its acceptor would reject is answered with the acceptor's reason. */
function explainRefusal(state: GameState, action: GameAction): string {
  const request = action.type === 'deliver' ? getRequestedAction(action) : null;
  return (
    (request && gameEngine.refusalReason(state, request)) ?? 'That is not a move of this game.'
  );
}

function createOneRuleChallenge({
  id,
  title,
  broken,
  ruleText,
  idea,
  ...debrief
}: ChallengeSpec): Challenge<GameState, GameAction> {
  return {
    id,
    title,
    scenario: defineScenario(gameEngine, {
      ...createScriptedGame({ board: { acceptors: 3, values: 2, ballots: 3, broken }, moves: [] }),
      id,
      title,
      summary: `Paxos with one rule off: ${ruleText}`,
      figures: ['Board'],
      poster: 0,
    }),
    figure: 'Board',
    goal: 'Get two different values chosen.',
    rules: `A value is chosen once two of three acceptors accept it in one ballot. One rule is off: ${ruleText}`,
    initialCaption:
      broken === 'skip-phase-1'
        ? 'Press a piece to let R0 propose it, and then press a card to deliver it.'
        : 'Start a ballot, and then press a card to deliver it.',
    idea,
    explainFailure: (frames, isLost) =>
      isLost ? explainAgreement(frames.at(-1)!.state.spec) : null,
    isWon: (state) => gameEngine.invariants.agreement!(state) !== null,
    par: pars[id],
    refusalReason: (state, action) =>
      ALLOWED_ACTION_TYPES.includes(action.type) ||
      (broken === 'amnesia' && action.type === 'crash')
        ? null
        : explainRefusal(state, action),
    // A crashed member restarts at once, without its promise and vote.
    reply: (state) => {
      const [member] = listMembers(state.crashed);
      return member === undefined ? null : { type: 'restart', member, memory: 'lost' };
    },
    loadSolver: async () => (await import('./solve.ts')).findShortestSolution,
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    debrief,
    shareText: ({ spec }) => formatEmojiBoard(spec),
  };
}

/** Challenges with one rule disabled, for three members, two values and three ballots. */
export const oneRuleChallenges: readonly Challenge<GameState, GameAction>[] = [
  createOneRuleChallenge({
    id: 'nobody-asks',
    section: 'level-3-no-phase-1',
    title: 'Paxos without phase 1',
    broken: 'skip-phase-1',
    ruleText: 'a proposer may skip phase 1.',
    idea: 'No proposer looks at earlier ballots. Get one value chosen, and then propose the other in the next ballot.',
    lesson: 'Run phase 1 before you propose: a value may already be chosen.',
    explanation:
      'Any two promises include one from an acceptor of the chosen value, which reports it.',
  }),
  createOneRuleChallenge({
    id: 'two-proposals',
    section: 'level-2-no-proposer',
    title: 'Two proposals in one ballot',
    broken: 'equivocate',
    ruleText: 'a proposer may propose both values in its ballot.',
    idea: 'One ballot is enough. Propose both values in it, and let a quorum accept each.',
    lesson: 'Propose one value per ballot.',
    explanation:
      'With two proposals, two quorums can accept different values in the same ballot. A proposer therefore stores its proposal before sending it, in case it crashes and restarts.',
  }),
  createOneRuleChallenge({
    id: 'votes-ignored',
    section: 'level-3-no-phase-1',
    title: 'Reported values are ignored',
    broken: 'ignore-votes',
    ruleText: 'a proposer may ignore the values that promises report.',
    idea: 'Get one value chosen. The next proposer will hear of it, but may propose the other anyway.',
    lesson: 'A proposer must adopt a reported value.',
    explanation:
      'The reported value may already be chosen, and the proposer cannot tell. So it proposes that value again instead of its own.',
  }),
  createOneRuleChallenge({
    id: 'broken-promises',
    section: 'level-4-the-late-message',
    title: 'Promises may be broken',
    broken: 'break-promise',
    ruleText: 'an acceptor may accept a ballot below its promise.',
    idea: 'What if ballot 1 asks while the accept cards of ballot 0 are still in the network? Deliver them afterwards.',
    lesson: 'A promise closes all lower ballots.',
    explanation:
      'Otherwise a lower ballot can still choose a value after a later proposer has found none and proposed its own.',
  }),
  createOneRuleChallenge({
    id: 'forgetful-member',
    section: 'level-6-the-restart',
    title: 'An acceptor loses its state',
    broken: 'amnesia',
    ruleText: 'a restart erases what an acceptor promised and accepted.',
    idea: 'Two quorums of two may have only one acceptor in common. What if that one crashes between them?',
    lesson: 'An acceptor that loses its state does more harm than one that stays down.',
    explanation:
      'Crashes are safe if each promise and accepted value is on disk before the reply is sent. Restoring an acceptor from an old snapshot breaks this rule.',
  }),
  createOneRuleChallenge({
    id: 'any-vote-copied',
    section: 'level-5-two-reports',
    title: 'Any reported value may be adopted',
    broken: 'copy-any',
    ruleText: 'a proposer may adopt any reported value, whatever its ballot.',
    idea: 'Let one acceptor keep a value from a blocked ballot, while the other two choose the other value. A third ballot can revive the first.',
    lesson: 'Adopt the reported value with the highest ballot.',
    explanation:
      'If a value is chosen, the report with the highest ballot has that value. The bug needs three ballots to show, so random tests seldom find it.',
  }),
];

export const getOneRuleChallenge = (id: keyof typeof pars): Challenge<GameState, GameAction> =>
  oneRuleChallenges.find((challenge) => challenge.id === id)!;
