import type { SlicedTask } from '../../lab/slices.ts';
import { gameMoves } from './counterexample.ts';
import type { GameAction, GameState } from './engine/game/types.ts';
import { packedSearch } from './engine/packed/search.ts';

/**
 * The shortest way to two winners from a game's state, found among all there are. Valid where
 * nobody is away: the search knows the specification's state alone.
 */
export function* fewestMoves({
  spec,
}: GameState): SlicedTask<unknown, readonly GameAction[] | null> {
  const { violation } = yield* packedSearch(spec.board, { symmetry: true, from: spec });
  return violation && gameMoves(violation.actions);
}
