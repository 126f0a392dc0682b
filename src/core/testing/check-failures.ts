import { expect } from 'vitest';
import type { AnyChallenge } from '../challenge.ts';
import { runToEnd } from '../slices.ts';
import type { AnyFrame } from '../timeline.ts';
import { playMoves, playRandomly } from './play-game.ts';

/** Pattern of a sentence on a failure, and the check of its claim against the frames. */
export type Claim = readonly [
  sentence: RegExp,
  holds: (frames: readonly AnyFrame[], match: RegExpExecArray) => boolean,
];

interface Options {
  readonly games: number;
  readonly maxMoves: number;
  /** Selects the moves that the board offers. Default: all that are allowed. */
  readonly isPicked?: (move: never) => boolean;
  /** Default: a search with the game's solver. */
  readonly isLost?: (frames: readonly AnyFrame[]) => boolean;
  /** Claims that random games need not reach. */
  readonly rare?: readonly Claim[];
  /** Whether every lost position has to have a sentence. */
  readonly isComplete?: boolean;
}

/**
 * Plays random games, and checks each sentence on a failure with the claims that match it. Every
 * sentence has to match a claim, and each of `claims` has to occur.
 */
export async function checkFailures(
  game: AnyChallenge,
  claims: readonly Claim[],
  { games, maxMoves, isPicked, isLost, rare = [], isComplete = false }: Options,
): Promise<void> {
  const solve = await game.loadSolver();
  const unseen = new Set(claims.map(([sentence]) => sentence));
  for (let seed = 0; seed < games; seed += 1) {
    let hasLost = false;
    let checked: string | undefined;
    for (const frames of playRandomly(game, seed, maxMoves, isPicked)) {
      hasLost ||= isLost?.(frames) ?? runToEnd(solve(frames.at(-1)!.state)) === null;
      const text = game.explainFailure!(frames, hasLost);
      const run = `${text} after ${JSON.stringify(frames.slice(1).map(({ action }) => action))}`;
      if (text === null) {
        expect(hasLost && isComplete, run).toBe(false);
        continue;
      }
      // A sentence that stays is checked where it first appears, with the most moves ahead.
      if (text === checked) continue;
      checked = text;
      const matching = [...claims, ...rare].filter(([sentence]) => sentence.test(text));
      expect(matching.length, run).toBeGreaterThan(0);
      for (const [sentence, holds] of matching) {
        unseen.delete(sentence);
        expect(holds(frames, sentence.exec(text)!), `${sentence}: ${run}`).toBe(true);
      }
    }
  }
  expect([...unseen]).toEqual([]);
}

/** Returns the sentence that a game's page shows after these moves. */
export async function explainMoves(
  game: AnyChallenge,
  moves: readonly unknown[],
): Promise<string | null> {
  const frames = playMoves(game, moves);
  const solve = await game.loadSolver();
  return game.explainFailure!(frames, runToEnd(solve(frames.at(-1)!.state)) === null);
}
