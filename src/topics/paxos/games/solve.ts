import type { SlicedTask } from '#core/slices.ts';
import type { GameAction, GameState } from '../engine/game/types.ts';
import { searchPacked } from '../engine/packed/search.ts';
import { toGameActions } from '../scenarios/counterexample.ts';

/**
 * Finds a shortest sequence of actions to two chosen values, or `null`. Valid only if no member is
 * crashed, since only `spec` is searched.
 */
export function* findShortestSolution({
  spec,
}: GameState): SlicedTask<unknown, readonly GameAction[] | null> {
  const { violation } = yield* searchPacked(spec.board, { symmetry: true, from: spec });
  return violation && toGameActions(violation.actions);
}
