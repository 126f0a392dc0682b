import { type Condition, createRuleTables } from '#core/rules.ts';
import { NONE } from '../spec/types.ts';
import { isCrashed } from './messages.ts';
import { memberName } from './names.ts';
import type { Cell } from './reasons.ts';
import type { GameEvent, GameState } from './types.ts';

/** `row` defines one action; `rulesOf` derives the legality checks from a table of actions. */
export const { row, rulesOf } = createRuleTables<GameState, GameEvent, Cell>();

export type Conditions = Iterable<Condition<Cell>>;

export const createEvent = (
  kind: GameEvent['kind'],
  fields: Omit<Partial<GameEvent>, 'kind'> = {},
): GameEvent => ({ ballot: NONE, member: NONE, value: NONE, ...fields, kind });

export const requireRunning = (state: GameState, member: number): Condition<Cell> => ({
  holds: !isCrashed(state, member),
  rule: 'Only a running node can send or receive.',
  explainFailure: () => `${memberName(member)} has crashed. Restart it first.`,
});

export const requireValidBallot = (
  { config: { board } }: GameState,
  ballot: number,
): Condition<Cell> => ({
  holds: Number.isInteger(ballot) && ballot >= 0 && ballot < board.ballots,
  formula: () => `${ballot} ∈ Ballot`,
  rule: `Ballots go from 0 to ${board.ballots - 1} here.`,
  explainFailure: () => `There is no ballot ${ballot} on this board.`,
});

export const requireValidMember = (
  { config: { board } }: GameState,
  member: number,
): Condition<Cell> => ({
  holds: member >= 0 && member < board.acceptors,
  rule: `Acceptors go from R0 to R${board.acceptors - 1} here.`,
  explainFailure: () => `There is no acceptor R${member}.`,
});

export const requireValidValue = (
  { config: { board } }: GameState,
  value: number,
): Condition<Cell> => ({
  holds: value >= 0 && value < board.values,
  rule: `There are ${board.values} values here.`,
  explainFailure: () => `There is no value ${value}.`,
});
