import { type AnyChallenge, getMoveRefusal, isReplying } from '../challenge.ts';
import { createDraw } from '../random.ts';
import type { AnyFrame } from '../timeline.ts';

/** Plays games without a player. Each move is followed by the engine's replies. */

function append(
  game: AnyChallenge,
  frames: readonly AnyFrame[],
  action: unknown,
): readonly AnyFrame[] {
  const { state, events } = game.scenario.engine.step(frames.at(-1)!.state, action);
  const longer = [...frames, { index: frames.length, action, state, events }];
  return isReplying(game, state) ? append(game, longer, game.reply!(state)) : longer;
}

/** Returns the frames of a game with these moves. Throws if one is not allowed. */
export function playMoves(game: AnyChallenge, moves: readonly unknown[]): readonly AnyFrame[] {
  const { engine, config, seed } = game.scenario;
  let frames: readonly AnyFrame[] = [
    { index: 0, action: null, state: engine.init(config, seed), events: [] },
  ];
  for (const move of moves) {
    const refusal = getMoveRefusal(game, frames.at(-1)!.state, move);
    if (refusal !== null) throw new Error(`${JSON.stringify(move)}: ${refusal}`);
    frames = append(game, frames, move);
  }
  return frames;
}

export const listMoves = (game: AnyChallenge, state: unknown): readonly unknown[] =>
  game.scenario.engine.enabled(state).filter((move) => getMoveRefusal(game, state, move) === null);

/** Lists the frames so far after each move of a random game, up to a win, which is left out. */
export function playRandomly(
  game: AnyChallenge,
  seed: number,
  maxMoves: number,
  isPicked: (move: never) => boolean = () => true,
): readonly (readonly AnyFrame[])[] {
  const draw = createDraw(Math.imul(seed + 1, 0x9e3779b1));
  const positions: (readonly AnyFrame[])[] = [];
  let frames = playMoves(game, []);
  while (positions.length < maxMoves) {
    const moves = listMoves(game, frames.at(-1)!.state).filter((move) => isPicked(move as never));
    if (moves.length === 0) break;
    frames = append(game, frames, moves[draw(moves.length)]);
    if (game.isWon(frames.at(-1)!.state)) break;
    positions.push(frames);
  }
  return positions;
}
