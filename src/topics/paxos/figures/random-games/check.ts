import { proxyCallback } from '#core/worker-service.ts';
import type { GameAction } from '../../engine/game/types.ts';
import { createStartState, type Flaw } from '../../engine/random-games/games.ts';
import { toGameActions } from '../../scenarios/counterexample.ts';
import { connectCheckService } from '../../workers/check-client.ts';

interface CheckOutcome {
  /** Number of states that the search has visited. */
  readonly stateCount: number;
  /** A shortest game that chooses two values; absent if there is none. */
  readonly counterexample: readonly GameAction[] | undefined;
}

/** Runs the model checker on the model of the random games. */
export async function checkAllStates(flaw: Flaw): Promise<CheckOutcome> {
  const connection = await connectCheckService();
  const ignoreProgress = proxyCallback(connection, () => {});
  try {
    const { board } = createStartState(flaw).config;
    const { distinct, violation } = await connection.api.check(board, {}, ignoreProgress);
    return {
      stateCount: distinct,
      counterexample: violation ? toGameActions(violation.actions) : undefined,
    };
  } finally {
    connection.close();
  }
}
