import * as v from 'valibot';
import { actionSchema } from '#core/action.ts';
import type { ActionIn } from '#core/engine-tables.ts';
import { createInitialState } from '../spec/rules.ts';
import {
  createEvent,
  requireValidBallot,
  requireValidMember,
  requireValidValue,
  row,
  rulesOf,
} from './checks.ts';
import { crash, prune, restart } from './crashes.ts';
import { board } from './fields.ts';
import { getLeader } from './messages.ts';
import { networkActions } from './network.ts';
import { applyUnchecked, protocolActions, protocolRules } from './protocol.ts';
import type { GameConfig, GameState } from './types.ts';

const { ask, promise, propose, vote } = protocolActions;

/** Forces one illegal protocol action. Later actions are checked as usual. */
const anyway = row(
  {
    move: v.variant('type', [
      actionSchema('ask', ask.fields),
      actionSchema('promise', promise.fields),
      actionSchema('propose', propose.fields),
      actionSchema('vote', vote.fields),
    ]),
  },
  {
    label: (state, { move }) =>
      `${protocolActions[move.type].label(state, move as never)}, against the rule`,
    title: () => 'That step cannot be forced',
    /** The forced action must be within the model's ranges, and illegal. */
    *conditions(state, { move }) {
      yield requireValidBallot(state, move.ballot);
      if ('member' in move) yield requireValidMember(state, move.member);
      if ('value' in move) yield requireValidValue(state, move.value);
      yield {
        holds: !protocolRules.isLegal(state, move),
        rule: 'Force only a step that a rule forbids.',
        explainFailure: () => 'The rules already allow this step.',
      };
    },
    apply(state, { move }) {
      const member = 'member' in move ? move.member : getLeader(state, move.ballot);
      // A crashed member that acts is treated as having only been slow.
      const step = applyUnchecked({ ...state, crashed: state.crashed & ~(1 << member) }, move);
      return { ...step, events: step.events.map((each) => ({ ...each, against: move.type })) };
    },
  },
);

export const createGameState = (config: GameConfig): GameState => ({
  config,
  spec: createInitialState(config.board),
  network: [],
  crashed: 0,
});

/** Replaces the model configuration. Legal only before the first move. */
const setUp = row(
  { board },
  {
    label: (_, { board: { acceptors, values, ballots } }) =>
      `Set up ${acceptors} acceptors, ${values} values, ${ballots} ballots`,
    title: () => 'The model cannot be changed now',
    *conditions({ network, crashed }) {
      yield {
        holds: network.length === 0 && crashed === 0,
        rule: 'Change the model before the first step.',
        explainFailure: () => 'The run has already started.',
      };
    },
    apply: ({ config }, { board }) => ({
      state: createGameState({ board, replies: config.replies }),
      events: [createEvent('set-up')],
    }),
  },
);

/** Definitions of all actions, by `type`. */
export const actions = {
  ...protocolActions,
  anyway,
  ...networkActions,
  crash,
  restart,
  prune,
  'set-up': setUp,
};
export type GameAction = ActionIn<typeof actions>;

/** Legality checks, refusals and conjuncts derived from `actions`. */
export const rules = rulesOf(actions);
