import type { Step } from '#core/engine.ts';
import type { ActionIn } from '#core/engine-tables.ts';
import { rulesOf } from './checks.ts';
import { ask, promise } from './phase-1.ts';
import { propose, vote } from './phase-2.ts';
import type { GameEvent, GameState, MessageKey } from './types.ts';

/** Actions that correspond to Phase1a, Phase1b, Phase2a and Phase2b of Paxos.tla. */
export const protocolActions = { ask, promise, propose, vote };
export type ProtocolAction = ActionIn<typeof protocolActions>;

export const protocolRules = rulesOf(protocolActions);

export function isProtocolAction(action: { readonly type: string }): action is ProtocolAction {
  return action.type in protocolActions;
}

/** Lists the values that the leader of a ballot may propose now. */
export function listProposableValues(state: GameState, ballot: number): readonly number[] {
  const values = Array.from({ length: state.config.board.values }, (_, value) => value);
  return values.filter((value) => protocolRules.isLegal(state, { type: 'propose', ballot, value }));
}

/** Returns the promise or vote that a 1a or 2a message requests; `null` for a reply. */
export function getRequestedAction({
  kind,
  ballot,
  member,
  value,
}: MessageKey): ProtocolAction | null {
  if (kind === '1a') return { type: 'promise', ballot, member };
  return kind === '2a' ? { type: 'vote', ballot, member, value } : null;
}

/** Applies an action without checking its conditions. */
export function applyUnchecked(
  state: GameState,
  { type, ...fields }: ProtocolAction,
): Step<GameState, GameEvent> {
  const { apply } = protocolActions[type];
  return apply(state, fields as never);
}
