import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '../../../../lab/action.ts';
import { createEngineTables } from '../../../../lab/engine-tables.ts';
import { chosenAt } from '../spec/chosen.ts';
import { disagreement } from '../spec/invariants.ts';
import { proposalsAt, votesAt } from '../spec/messages.ts';
import { apply } from '../spec/rules.ts';
import { NONE, type SpecState } from '../spec/types.ts';
import { memberName, valueName } from '../spec/words.ts';
import { historyOf, type Votes, winnerOf } from './hidden.ts';
import {
  BALLOT,
  BOARD,
  boardsLike,
  fewestVotes,
  LEADER,
  type Position,
  safeIn,
  worstFor,
} from './position.ts';
import type { LeaderEvent, LeaderState } from './types.ts';
import { captionOf } from './words.ts';

const { row, engine } = createEngineTables<Position, LeaderState, LeaderEvent>();
const member = v.pipe(nonNegativeInteger, v.maxValue(4));
const upTo2 = v.pipe(v.number(), v.safeInteger(), v.minValue(-1), v.maxValue(2));

function init(position: Position): LeaderState {
  const boards = boardsLike(position);
  const spec = boardWith(position, fewestVotes(boards)!);
  return { position, spec, boards: boards.length, tried: [] };
}

/**
 * R3 leads, and knows its own row and what two others have told it. Whatever it proposes, the rest
 * of the board is then the worst that this can be, and everybody votes by the rules.
 */
export const leaderEngine = engine({
  init,
  actions: {
    /** A member votes for what R3 has proposed. */
    vote: row(
      { member },
      {
        candidates: ({ position }) => position.map(([member]) => ({ member })),
        refusal: (state, { member }) =>
          member === voterIn(state) ? null : 'It is not its turn to vote.',
        label: (_, { member }) => `${memberName(member)} votes`,
        apply: (state, { member }) => ({
          state: { ...state, spec: voted(state.spec, member, state.tried.at(-1)!) },
          events: [{ kind: 'vote', member }],
        }),
      },
    ),
    choose: row(
      { value: v.pipe(nonNegativeInteger, v.maxValue(2)) },
      {
        candidates: () => Array.from({ length: BOARD.values }, (_, value) => ({ value })),
        refusal(state, { value }) {
          if (voterIn(state) !== null) return 'The others are still voting.';
          return state.tried.includes(value) ? `You have tried ${valueName(value)} already.` : null;
        },
        label: (_, { value }) => `Propose ${valueName(value)}`,
        apply: (state, { value }) => ({
          state: { ...state, spec: proposed(state, value), tried: [...state.tried, value] },
          events: [{ kind: 'choose', member: LEADER }],
        }),
      },
    ),
    /** Before the first choice: another position. */
    'set-up': row(
      { position: v.pipe(v.array(v.tuple([member, upTo2, upTo2])), v.length(3)) },
      {
        candidates: () => [],
        refusal({ tried }, { position }) {
          if (tried.length > 0) return 'The game has begun.';
          return isPosition(position) ? null : 'No game of Paxos leads to that position.';
        },
        label: () => 'Set up a position',
        apply: (_, { position }) => ({
          state: init(position),
          events: [{ kind: 'set-up', member: LEADER }],
        }),
      },
    ),
  },
  events: {
    vote: { mark: ['vote', 'ink'] },
    choose: { mark: ['proposal', 'accent'] },
  },
  stepSizes: { move: 'Move' },
  caption: captionOf,
  invariants: { agreement: ({ spec }) => disagreement(spec) },
});

export type LeaderAction = ActionOf<typeof leaderEngine.actions>;

/** Who votes next for what R3 has proposed; `null` where it is R3's turn, or all is over. */
export function voterIn({ position, spec }: LeaderState): number | null {
  if (proposalsAt(spec.messages, BALLOT).length === 0) return null;
  if (chosenAt(spec).some(({ ballot }) => ballot === BALLOT)) return null;
  const voted = votesAt(spec.messages, BALLOT).map(({ acceptor }) => acceptor);
  const [own, ...others] = position.map(([member]) => member);
  return [...others, own!].find((member) => !voted.includes(member)) ?? null;
}

/** Whether R3 has proposed something that can do no harm. */
export function isSettled({ position, tried }: LeaderState): boolean {
  return tried.length > 0 && safeIn(position).includes(tried.at(-1)!);
}

function isPosition(position: Position): boolean {
  const members = new Set(position.map(([member]) => member));
  const whole = position.every(([, ballot, value]) => (ballot === NONE) === (value === NONE));
  const own = position[0]![0] === LEADER && members.size === position.length;
  return whole && own && boardsLike(position).length > 0;
}

/** The worst board for a proposal; where it does no harm, everybody has voted for it. */
function proposed({ position }: LeaderState, value: number): SpecState {
  const boards = boardsLike(position);
  const harm = worstFor(boards, value);
  const spec = apply(boardWith(position, harm ?? closest(boards)), {
    type: '2a',
    ballot: BALLOT,
    value,
    quorum: 0,
    because: NONE,
  });
  return harm ? spec : position.reduce((now, [member]) => voted(now, member, value), spec);
}

/** The board that shows why it has to be this value: it has won already, where that can be. */
function closest(boards: readonly Votes[]): Votes {
  return (fewestVotes(boards.filter((votes) => winnerOf(BOARD, votes))) ?? fewestVotes(boards))!;
}

function voted(spec: SpecState, acceptor: number, value: number): SpecState {
  return apply(spec, { type: '2b', ballot: BALLOT, acceptor, value });
}

/** A board with these votes, on which R3 has asked and heard what it knows. */
function boardWith(position: Position, votes: Votes): SpecState {
  const asked = apply(historyOf(BOARD, votes).state, { type: '1a', ballot: BALLOT });
  return position.reduce(
    (now, [acceptor]) => apply(now, { type: '1b', ballot: BALLOT, acceptor }),
    asked,
  );
}
