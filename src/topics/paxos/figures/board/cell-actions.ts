import {
  getLeader,
  isBallotStarted,
  listProposedValues,
  listVotedValues,
} from '../../engine/game/messages.ts';
import { memberName, valueName } from '../../engine/game/names.ts';
import { listProposableValues } from '../../engine/game/protocol.ts';
import type { Cell } from '../../engine/game/reasons.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';
import type { GridCell } from '../grid/grid-view.ts';
import { getDeliveryAction } from '../messages/message-view.ts';
import { hasPhase1 } from './board-view.ts';

/**
 * Returns the action of a press on a cell: the delivery of its oldest message, or else the next step
 * of its acceptor or proposer, legal or not. `null` if the proposer has a value to pick.
 */
export function getCellAction(state: GameState, { member, ballot }: Cell): GameAction | null {
  const { replies, deliversInOrder } = state.config;
  const message = state.network.find(
    (sent) => sent.member === member && sent.ballot === ballot && sent.inFlight > 0,
  );
  if (message && (replies === 'posted' || deliversInOrder))
    return getDeliveryAction(state, message);
  const isLeader = getLeader(state, ballot) === member;
  const proposed = listProposedValues(state, ballot);
  const voted = listVotedValues(state, member, ballot);
  const unvoted = proposed.find((value) => !voted.includes(value));
  if (unvoted !== undefined) return { type: 'vote', ballot, member, value: unvoted };
  if (isLeader && listProposableValues(state, ballot).length > 0) return null;
  if (proposed.length > 0) return { type: 'vote', ballot, member, value: proposed[0]! };
  if (!hasPhase1(state) && !isLeader) return { type: 'vote', ballot, member, value: 0 };
  if (isLeader && !isBallotStarted(state, ballot)) return { type: 'ask', ballot };
  const promise: GameAction = { type: 'promise', ballot, member };
  return !isLeader || rules.isLegal(state, promise)
    ? promise
    : { type: 'propose', ballot, value: 0 };
}

/** Describes a cell for assistive technology. */
export function describeCell({ member, ballot, votes, isClosed, isUnknown }: GridCell): string {
  const empty = isUnknown ? 'unknown' : isClosed ? 'closed' : 'empty';
  const content = votes.length > 0 ? `accepted ${votes.map(valueName).join(' and ')}` : empty;
  return `${memberName(member)}, ballot ${ballot}: ${content}`;
}

/** Lists the cells that the reasons of a refused action refer to. */
export function listCitedCells(state: GameState, refused: GameAction | undefined): readonly Cell[] {
  const refusal = refused && rules.getRefusal(state, refused);
  return refusal ? refusal.reasons.flatMap(({ cells }) => cells) : [];
}
