import * as v from 'valibot';
import { type ActionOf, nonNegativeInteger } from '#core/action.ts';
import { createEngineTables } from '#core/engine-tables.ts';
import { listChosen } from '../spec/chosen.ts';
import { checkAgreement } from '../spec/invariants.ts';
import { listProposals, listVotes } from '../spec/messages.ts';
import { memberName, valueName } from '../spec/names.ts';
import { applyAction } from '../spec/rules.ts';
import { NONE, type SpecState } from '../spec/types.ts';
import { createCaption } from './captions.ts';
import {
  BALLOT,
  findConflictingHistory,
  findSmallestHistory,
  LEADER,
  listConsistentHistories,
  listSafeValues,
  MODEL,
  type Position,
} from './position.ts';
import type { LeaderEvent, LeaderState } from './types.ts';
import { findChosenValue, replayHistory, type VoteHistory } from './vote-histories.ts';

const { row, engine } = createEngineTables<Position, LeaderState, LeaderEvent>();
const member = v.pipe(nonNegativeInteger, v.maxValue(4));
const ballotOrValue = v.pipe(v.number(), v.safeInteger(), v.minValue(-1), v.maxValue(2));

function init(position: Position): LeaderState {
  const histories = listConsistentHistories(position);
  const spec = createSpecState(position, findSmallestHistory(histories)!);
  return { position, spec, historyCount: histories.length, triedValues: [] };
}

/**
 * Puzzle in which the reader, as leader R3, has its own vote and two promises and picks a value.
 * The hidden votes are then set to the worst case for that value, and the acceptors vote legally.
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
          member === getNextVoter(state)
            ? null
            : 'A different acceptor receives the proposal next.',
        label: (_, { member }) => `${memberName(member)} accepts`,
        apply: (state, { member }) => ({
          state: { ...state, spec: applyVote(state.spec, member, state.triedValues.at(-1)!) },
          events: [{ kind: 'vote', member }],
        }),
      },
    ),
    choose: row(
      { value: v.pipe(nonNegativeInteger, v.maxValue(2)) },
      {
        candidates: () => Array.from({ length: MODEL.values }, (_, value) => ({ value })),
        refusal(state, { value }) {
          if (getNextVoter(state) !== null)
            return 'The acceptors are still receiving your last proposal.';
          return state.triedValues.includes(value)
            ? `You have tried ${valueName(value)} already.`
            : null;
        },
        label: (_, { value }) => `Propose ${valueName(value)}`,
        apply: (state, { value }) => ({
          state: {
            ...state,
            spec: proposeInWorstCase(state, value),
            triedValues: [...state.triedValues, value],
          },
          events: [{ kind: 'choose', member: LEADER }],
        }),
      },
    ),
    /** Replaces the position. Legal only before the first proposal. */
    'set-up': row(
      { position: v.pipe(v.array(v.tuple([member, ballotOrValue, ballotOrValue])), v.length(3)) },
      {
        candidates: () => [],
        refusal({ triedValues }, { position }) {
          if (triedValues.length > 0) return 'The game has begun.';
          return isValidPosition(position) ? null : 'No run of Paxos leads to that position.';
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
    vote: { mark: ['accepted', 'ink'] },
    choose: { mark: ['proposal', 'accent'] },
  },
  stepSizes: { move: 'Move' },
  caption: createCaption,
  invariants: { agreement: ({ spec }) => checkAgreement(spec) },
});

export type LeaderAction = ActionOf<typeof leaderEngine.actions>;

/**
 * Returns the next member to vote for R3's proposal; `null` if there is no proposal or it is
 * chosen.
 */
export function getNextVoter({ position, spec }: LeaderState): number | null {
  if (listProposals(spec.messages, BALLOT).length === 0) return null;
  if (listChosen(spec).some(({ ballot }) => ballot === BALLOT)) return null;
  const voted = listVotes(spec.messages, BALLOT).map(({ acceptor }) => acceptor);
  const [leader, ...others] = position.map(([member]) => member);
  return [...others, leader!].find((member) => !voted.includes(member)) ?? null;
}

/** Whether R3's latest proposal is safe. */
export function isSolved({ position, triedValues }: LeaderState): boolean {
  return triedValues.length > 0 && listSafeValues(position).includes(triedValues.at(-1)!);
}

function isValidPosition(position: Position): boolean {
  const members = new Set(position.map(([member]) => member));
  const areVotesComplete = position.every(
    ([, ballot, value]) => (ballot === NONE) === (value === NONE),
  );
  const areMembersValid = position[0]![0] === LEADER && members.size === position.length;
  return areVotesComplete && areMembersValid && listConsistentHistories(position).length > 0;
}

/** Proposes a value on its worst-case history. A safe value gets its votes at once. */
function proposeInWorstCase({ position }: LeaderState, value: number): SpecState {
  const histories = listConsistentHistories(position);
  const conflicting = findConflictingHistory(histories, value);
  const spec = applyAction(
    createSpecState(position, conflicting ?? findForcingHistory(histories)),
    {
      type: '2a',
      ballot: BALLOT,
      value,
      quorum: 0,
      because: NONE,
    },
  );
  return conflicting
    ? spec
    : position.reduce((now, [member]) => applyVote(now, member, value), spec);
}

/** Finds the smallest history in which a value is already chosen, or else the smallest of all. */
function findForcingHistory(histories: readonly VoteHistory[]): VoteHistory {
  return (findSmallestHistory(histories.filter((votes) => findChosenValue(MODEL, votes))) ??
    findSmallestHistory(histories))!;
}

function applyVote(spec: SpecState, acceptor: number, value: number): SpecState {
  return applyAction(spec, { type: '2b', ballot: BALLOT, acceptor, value });
}

/** Creates a state with these votes in which R3 has received the promises of the position. */
function createSpecState(position: Position, votes: VoteHistory): SpecState {
  const started = applyAction(replayHistory(MODEL, votes).state, { type: '1a', ballot: BALLOT });
  return position.reduce(
    (now, [acceptor]) => applyAction(now, { type: '1b', ballot: BALLOT, acceptor }),
    started,
  );
}
