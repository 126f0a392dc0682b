import { type AnyChallenge, getGameStatus, isReplying } from '#core/challenge.ts';
import { Cancelled, runInSlices } from '#core/slices.ts';
import { type AnyFrame, isSameValue } from '#core/timeline.ts';

/** Position from which a game can be won, with a shortest sequence of actions that does so. */
export interface WinnablePosition {
  readonly frame: AnyFrame;
  readonly actions: readonly unknown[];
}

/** Start of a hint that has taken back the moves of a lost game. */
export const RETURN_NOTE = 'Back to where you can still win.';

/** The frames of a game, from the player's first turn to the current position. */
type Played = readonly AnyFrame[];

/** Searches the positions of a game for solutions, and remembers the results. */
export class Solutions {
  readonly #challenge: AnyChallenge;
  /** Shortest solution of each searched frame; `null` if it has none. */
  readonly #results = new WeakMap<AnyFrame, readonly unknown[] | null>();
  /** Size of `#results`, which makes its readers reactive. */
  #resultCount = $state(0);
  #search: { readonly at: AnyFrame; readonly result: Promise<WinnablePosition | null> } | undefined;

  constructor(challenge: AnyChallenge) {
    this.#challenge = challenge;
  }

  #getResult(frame: AnyFrame): readonly unknown[] | null | undefined {
    return this.#resultCount > 0 ? this.#results.get(frame) : undefined;
  }

  /** Lists the positions to which a player can return, and the current one, the latest first. */
  #listPositions(played: Played): Played {
    return played
      .filter((frame) => frame === played.at(-1) || !isReplying(this.#challenge, frame.state))
      .reverse();
  }

  /** Whether the latest position that has been searched is lost, which no later move can repair. */
  isUnwinnable(played: Played): boolean {
    return (
      played.map((frame) => this.#getResult(frame)).findLast((each) => each !== undefined) === null
    );
  }

  /** Returns the latest position that can be won; `undefined` until `find` has established it. */
  getLastWinnable(played: Played): AnyFrame | undefined {
    const frame = this.#listPositions(played).find((each) => this.#getResult(each) !== null);
    return frame && this.#getResult(frame) ? frame : undefined;
  }

  /**
   * Finds the latest position that can be won, which may be the current one; `null` if none can. A
   * call for another position rejects the promise with `Cancelled`.
   */
  find(played: Played): Promise<WinnablePosition | null> {
    const at = played.at(-1)!;
    if (this.#search?.at === at) return this.#search.result;
    const result = this.#searchBackwards(played, () => this.#search?.at !== at);
    this.#search = { at, result };
    // A failed search, such as one whose script did not load, is tried again.
    result.catch(() => {
      if (this.#search?.result === result) this.#search = undefined;
    });
    return result;
  }

  async #searchBackwards(
    played: Played,
    isCancelled: () => boolean,
  ): Promise<WinnablePosition | null> {
    const solve = await this.#challenge.loadSolver();
    for (const frame of this.#listPositions(played)) {
      if (isCancelled()) throw new Cancelled();
      if (!this.#results.has(frame)) {
        const hasNoMove = getGameStatus(this.#challenge, [frame]).outcome === 'lost';
        const solution = hasNoMove
          ? null
          : (this.#getRemainder(played.slice(0, played.indexOf(frame) + 1)) ??
            (await runInSlices(solve(frame.state), { isCancelled })));
        this.#results.set(frame, solution);
        this.#resultCount += 1;
      }
      const actions = this.#results.get(frame);
      if (actions) return { frame, actions };
    }
    return null;
  }

  /** Returns the rest of an earlier position's solution, if the game has followed it since. */
  #getRemainder(played: Played): readonly unknown[] | undefined {
    const start = played.findLastIndex((frame) => this.#results.has(frame));
    const solution = start < 0 ? null : this.#results.get(played[start]!);
    const taken = played.slice(start + 1).map(({ action }) => action);
    return solution && isSameValue(taken, solution.slice(0, taken.length))
      ? solution.slice(taken.length)
      : undefined;
  }
}
