import * as v from 'valibot';
import { actionSchema } from '../../../../lab/action.ts';
import type { ActionIn } from '../../../../lab/engine-tables.ts';
import { initialState } from '../spec/rules.ts';
import { happened, isBallot, isColour, isMember, row, rulesOf } from './checks.ts';
import { board } from './fields.ts';
import { formalActions, formalRules, perform } from './formal.ts';
import { leaderOf } from './messages.ts';
import { postActions } from './post.ts';
import { crash, prune, restart } from './presence.ts';
import type { GameConfig, GameState } from './types.ts';

const { ask, promise, propose, vote } = formalActions;

/** One that is refused is made all the same, and then the rules hold again. */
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
      `${formalActions[move.type].label(state, move as never)}, against the rule`,
    title: () => 'No rule can be broken by that',
    /** It has to be a move of this board, and one that a rule stands against. */
    *conditions(state, { move }) {
      yield isBallot(state, move.ballot);
      if ('member' in move) yield isMember(state, move.member);
      if ('value' in move) yield isColour(state, move.value);
      yield {
        holds: !formalRules.isLegal(state, move),
        rule: 'Break a rule only where one stands against the move.',
        explainFailure: () => 'The rules allow this move as it is.',
      };
    },
    apply(state, { move }) {
      const member = 'member' in move ? move.member : leaderOf(state, move.ballot);
      // Who does something was only slow.
      const done = perform({ ...state, away: state.away & ~(1 << member) }, move);
      return { ...done, events: done.events.map((each) => ({ ...each, against: move.type })) };
    },
  },
);

export const firstState = (config: GameConfig): GameState => ({
  config,
  spec: initialState(config.board),
  post: [],
  away: 0,
});

/** Before the first move: another board, or another rule switched off. */
const setUp = row(
  { board },
  {
    label: (_, { board: { acceptors, values, ballots } }) =>
      `Set up ${acceptors} members, ${values} colours, ${ballots} ballots`,
    title: () => 'The board cannot be changed now',
    *conditions({ post, away }) {
      yield {
        holds: post.length === 0 && away === 0,
        rule: 'Set the board up before the first move.',
        explainFailure: () => 'The game has begun.',
      };
    },
    apply: ({ config }, { board }) => ({
      state: firstState({ board, replies: config.replies }),
      events: [happened('set-up')],
    }),
  },
);

export const actions = {
  ...formalActions,
  anyway,
  ...postActions,
  crash,
  restart,
  prune,
  'set-up': setUp,
};
export type GameAction = ActionIn<typeof actions>;

export const rules = rulesOf(actions);
