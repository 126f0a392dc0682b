import { createScriptedCourse, type Frame } from '#core/engine.ts';
import { gameEngine } from '../engine/game/engine.ts';
import { parseScript } from '../engine/game/script.ts';
import type { GameAction, GameConfig, GameEvent, GameState } from '../engine/game/types.ts';
import { createModelConfig, type ModelOptions } from '../engine/spec/model-config.ts';

type GameFrame = Frame<GameState, GameAction, GameEvent>;

/** Frame limit, with room for the reader's own moves after the script. */
const MAX_FRAMES = 160;

export interface ScriptedGame {
  readonly board: ModelOptions;
  readonly replies?: GameConfig['replies'];
  /** Number of members that lead in turn; all by default. */
  readonly leaders?: number;
  /** Script for `parseScript`, or a list of actions. */
  readonly moves: string | readonly GameAction[];
}

/** Creates the scenario fields of a scripted game. After a deviation the reader plays on alone. */
export const createScriptedGame = ({
  board,
  replies = 'at-once',
  leaders,
  moves,
}: ScriptedGame) => ({
  config: { board: createModelConfig(board), replies, ...(leaders && { leaders }) },
  maxFrames: MAX_FRAMES,
  course: createScriptedCourse(typeof moves === 'string' ? parseScript(moves) : moves),
});

/** Creates a label predicate for an event: `matchEvent('promise', { ballot: 3, member: 2 })`. */
export function matchEvent(kind: GameEvent['kind'], fields: Partial<GameEvent> = {}) {
  const expected = Object.entries(fields) as [keyof GameEvent, unknown][];
  return ({ events }: GameFrame): boolean =>
    events.some((e) => e.kind === kind && expected.every(([key, value]) => e[key] === value));
}

/** Label predicate for the frame that violates agreement. */
export const isSecondValueChosen = ({ state, events }: GameFrame): boolean =>
  events.some((e) => e.kind === 'decide') && gameEngine.invariants.agreement!(state) !== null;
