import { getLeader, listProposedValues } from '../../engine/game/messages.ts';
import { rules } from '../../engine/game/rules.ts';
import type { GameAction, GameState } from '../../engine/game/types.ts';

/** Legal action of one member in one ballot. */
export interface CellMove {
  readonly verb: 'ask' | 'promise' | 'propose' | 'vote';
  /** Value proposed or voted for; `null` in phase 1. */
  readonly value: number | null;
  readonly action: GameAction;
}

/**
 * Lists a member's legal actions in a ballot, as acceptor and as leader. Omits promises after the
 * proposal, which are legal but useless.
 */
export function listCellMoves(
  state: GameState,
  member: number,
  ballot: number,
): readonly CellMove[] {
  const values = Array.from({ length: state.config.board.values }, (_, value) => value);
  const isLeader = getLeader(state, ballot) === member;
  const canPrepare = isLeader && state.config.board.broken !== 'skip-phase-1';
  const moves: readonly CellMove[] = [
    ...(canPrepare ? [{ verb: 'ask', value: null, action: { type: 'ask', ballot } } as const] : []),
    ...(listProposedValues(state, ballot).length === 0
      ? [{ verb: 'promise', value: null, action: { type: 'promise', ballot, member } } as const]
      : []),
    ...values.map((value): CellMove => {
      return { verb: 'vote', value, action: { type: 'vote', ballot, member, value } };
    }),
    ...values
      .filter(() => isLeader)
      .map((value): CellMove => {
        return { verb: 'propose', value, action: { type: 'propose', ballot, value } };
      }),
  ];
  return moves.filter(({ action }) => rules.isLegal(state, action));
}
