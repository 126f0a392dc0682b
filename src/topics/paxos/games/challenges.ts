import type { AnyChallenge, Challenge } from '#core/challenge.ts';
import { defineScenario } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { listMembers } from '../engine/spec/model-config.ts';
import type { BrokenRule } from '../engine/spec/types.ts';
import { createScriptedGame } from '../scenarios/scripted-game.ts';
import { formatEmojiBoard } from './emoji-board.ts';
import { leaderChallenges } from './leader.ts';
import pars from './pars.json' with { type: 'json' };
import { saboteurChallenges } from './saboteur.ts';

interface ChallengeSpec {
  readonly id: keyof typeof pars;
  readonly title: string;
  readonly broken: BrokenRule;
  /** Description of the disabled rule; completes “One rule is off: …”. */
  readonly ruleText: string;
  readonly lesson: string;
  readonly explanation: string;
}

const ALLOWED_ACTION_TYPES: readonly GameAction['type'][] = ['ask', 'promise', 'propose', 'vote'];

function createOneRuleChallenge({
  id,
  title,
  broken,
  ruleText,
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
      figures: ['OneRuleOff'],
      poster: 0,
    }),
    figure: 'OneRuleOff',
    goal: 'Make two colours win, and the data are lost.',
    rules: `Three machines vote. Two votes for a colour in one ballot save it for good. One rule is off: ${ruleText}`,
    isWon: (state) => gameEngine.invariants.agreement!(state) !== null,
    par: pars[id],
    refusalReason: (_, { type }) =>
      ALLOWED_ACTION_TYPES.includes(type) || (broken === 'amnesia' && type === 'crash')
        ? null
        : 'That is no move of this game.',
    // A crashed member restarts at once, without its promise and vote.
    reply: (state) => {
      const [member] = listMembers(state.crashed);
      return member === undefined ? null : { type: 'restart', member, memory: 'lost' };
    },
    loadSolver: async () => (await import('./solve.ts')).findShortestSolution,
    goalPhrase: { imperative: 'Lose the data', past: 'Lost the data' },
    debrief: { ...debrief, section: 'model-checking-what-breaks-if' },
    shareText: ({ spec }) => formatEmojiBoard(spec),
  };
}

/** Challenges with one rule disabled, for three members, two values and three ballots. */
const oneRuleChallenges: readonly Challenge<GameState, GameAction>[] = [
  createOneRuleChallenge({
    id: 'nobody-asks',
    title: 'Nobody asks before proposing',
    broken: 'skip-phase-1',
    ruleText: 'a leader proposes a colour without asking the others first.',
    lesson: 'Ask before you propose: a value may be saved already.',
    explanation:
      'A leader that first hears from two of three always hears from somebody who knows of it.',
  }),
  createOneRuleChallenge({
    id: 'two-proposals',
    title: 'A leader may propose twice',
    broken: 'equivocate',
    ruleText: 'a leader may propose both colours in its ballot.',
    lesson: 'One ballot, one proposal.',
    explanation:
      'After two of them, two majorities can vote for different values in the same ballot. So a leader writes down what it proposes before it tells anybody, for it may crash and come back.',
  }),
  createOneRuleChallenge({
    id: 'votes-ignored',
    title: 'Old votes are not looked at',
    broken: 'ignore-votes',
    ruleText: 'a leader asks the others first, and then does not care what they have voted.',
    lesson: 'A leader has to take over the vote that it hears of.',
    explanation:
      'That vote may be one of two that saved a value, and the leader cannot tell. So it proposes the same value again, whatever it wanted itself.',
  }),
  createOneRuleChallenge({
    id: 'broken-promises',
    title: 'A promise may be broken',
    broken: 'break-promise',
    ruleText: 'a machine that has promised a later ballot may still vote in an earlier one.',
    lesson: 'A promise closes all earlier ballots.',
    explanation:
      'Without it a value can still win there, after a later leader has asked, heard of no vote, and gone its own way.',
  }),
  createOneRuleChallenge({
    id: 'forgetful-member',
    title: 'A member forgets',
    broken: 'amnesia',
    ruleText: 'a machine that is restarted forgets what it has promised and voted.',
    lesson: 'A machine that forgets is worse than one that never comes back.',
    explanation:
      'Any number of crashes does no harm while promises and votes are on disk before they are sent. Who restores a member from an old snapshot plays this game.',
  }),
  createOneRuleChallenge({
    id: 'any-vote-copied',
    title: 'Any old vote may be copied',
    broken: 'copy-any',
    ruleText:
      'a leader that hears of old votes may take over any of them, and not only the latest.',
    lesson: 'Of all old votes, only the latest counts.',
    explanation:
      'If a value has been saved, the vote from the highest ballot is for that one. With two ballots any vote would do, so a test at random hardly ever meets this mistake.',
  }),
];

export const challenges: readonly AnyChallenge[] = [
  ...oneRuleChallenges,
  ...saboteurChallenges,
  ...leaderChallenges,
];
