import type { SearchLimits } from '../../lab/packed/breadth-first.ts';
import { SearchService, type TimedCheck, type TimedProgress } from '../../lab/search-service.ts';
import { runInSlices } from '../../lab/slices.ts';
import { type Harm, shortestHarm } from './engine/game/harm.ts';
import type { GameState } from './engine/game/types.ts';
import { checkBoard } from './engine/packed/check.ts';
import type { Board, SpecAction } from './engine/spec/types.ts';

/** How a board is searched, as plain data that crosses into a worker. */
export interface CheckRequest extends SearchLimits {
  /** Count states that differ in names of members and values as one. */
  readonly symmetry?: boolean;
}

/** Searches every state of a board, or what follows from one. */
export class CheckService extends SearchService {
  /**
   * Rejects with `Cancelled`, with `TooLarge` where no limit is given and the board's states
   * would not fit, and with a `RangeError` for what is no board.
   */
  async check(
    board: Board,
    request: CheckRequest,
    onProgress: (progress: TimedProgress) => unknown,
  ): Promise<TimedCheck<SpecAction>> {
    return this.search(checkBoard(board, request), onProgress);
  }

  /** What can come of a position in a game. It cancels whatever is running, as a check does. */
  harm(state: GameState): Promise<Harm> {
    return runInSlices(shortestHarm(state), { isCancelled: this.beginTask() });
  }
}
