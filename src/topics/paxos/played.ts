import { createScriptedCourse, type Frame } from '../../lab/engine.ts';
import { gameEngine } from './engine/game/engine.ts';
import { game } from './engine/game/script.ts';
import type { GameAction, GameConfig, GameEvent, GameState } from './engine/game/types.ts';
import { type BoardSize, boardOf } from './engine/spec/board.ts';

type GameFrame = Frame<GameState, GameAction, GameEvent>;

/** Long enough for a reader's own game after the end of a run. */
const FRAMES_AT_MOST = 160;

export interface Game {
  readonly board: BoardSize;
  readonly replies?: GameConfig['replies'];
  readonly leaders?: number;
  /** As `game()` reads it, or as it is. */
  readonly moves: string | readonly GameAction[];
}

/** A game that is written out, and left to the reader after a what-if. */
export const played = ({ board, replies = 'at-once', leaders, moves }: Game) => ({
  config: { board: boardOf(board), replies, ...(leaders && { leaders }) },
  maxFrames: FRAMES_AT_MOST,
  course: createScriptedCourse(typeof moves === 'string' ? game(moves) : moves),
});

/** The frame at which something happens: `on('promise', { ballot: 3, member: 2 })`. */
export function on(kind: GameEvent['kind'], where: Partial<GameEvent> = {}) {
  const wanted = Object.entries(where) as [keyof GameEvent, unknown][];
  return ({ events }: GameFrame): boolean =>
    events.some((e) => e.kind === kind && wanted.every(([key, value]) => e[key] === value));
}

/** The frame at which a second colour wins. */
export const twoWinners = ({ state, events }: GameFrame): boolean =>
  events.some((e) => e.kind === 'decide') && gameEngine.invariants.agreement!(state) !== null;
