import { createDraw } from '#core/random.ts';
import { runToEnd, type SlicedTask } from '#core/slices.ts';
import { gameEngine } from '../game/engine.ts';
import { isProtocolAction, type ProtocolAction } from '../game/protocol.ts';
import type { GameState } from '../game/types.ts';
import { createModelConfig } from '../spec/model-config.ts';

/** Games in which each move is drawn from the legal steps of the protocol. No node crashes. */

/** Links name a game by its number, so the seed and the model cannot change. */
const SEED = 7;
export const GAME_COUNT = 200;
export const MODEL_SIZE = { acceptors: 3, values: 2, ballots: 3 } as const;

/** No flaw, and the flaws of the article's levels 3, 4 and 5. */
export const FLAWS = [null, 'skip-phase-1', 'break-promise', 'copy-any'] as const;
export type Flaw = (typeof FLAWS)[number];

export interface RandomGame {
  /** Moves until none is legal, or until a second value is chosen. */
  readonly moves: readonly ProtocolAction[];
  /** By ballot, the number of moves after which it has chosen its value; absent if it never does. */
  readonly chosenAfter: Readonly<Record<number, number>>;
  readonly hasTwoValues: boolean;
}

export const createStartState = (flaw: Flaw): GameState =>
  gameEngine.init(
    { board: createModelConfig({ ...MODEL_SIZE, broken: flaw }), replies: 'at-once' },
    0,
  );

export const hasTwoValues = (state: GameState): boolean =>
  gameEngine.invariants.agreement!(state) !== null;

function playGame(start: GameState, draw: (bound: number) => number): RandomGame {
  const moves: ProtocolAction[] = [];
  const chosenAfter: Record<number, number> = {};
  for (let state = start; ;) {
    const legal = gameEngine.enabled(state).filter(isProtocolAction);
    if (legal.length === 0) return { moves, chosenAfter, hasTwoValues: false };
    const move = legal[draw(legal.length)]!;
    const step = gameEngine.step(state, move);
    moves.push(move);
    state = step.state;
    if (!step.events.some(({ kind }) => kind === 'decide')) continue;
    chosenAfter[move.ballot] = moves.length;
    if (hasTwoValues(state)) return { moves, chosenAfter, hasTwoValues: true };
  }
}

/** Yields games without end. The figure shows the first `GAME_COUNT`. */
export function* generateGames(flaw: Flaw): Generator<RandomGame, never> {
  const [start, draw] = [createStartState(flaw), createDraw(SEED)];
  for (;;) yield playGame(start, draw);
}

const played = new Map<Flaw, readonly RandomGame[]>();

/** Returns the figure's games, which are played only once. */
export function* getGamesSliced(flaw: Flaw): SlicedTask<void, readonly RandomGame[]> {
  const games: RandomGame[] = [];
  for (const source = generateGames(flaw); !played.has(flaw); yield) {
    games.push(source.next().value);
    if (games.length === GAME_COUNT) played.set(flaw, games);
  }
  return played.get(flaw)!;
}

export const getGames = (flaw: Flaw): readonly RandomGame[] => runToEnd(getGamesSliced(flaw));

export const hasFailed = ({ hasTwoValues, moves }: RandomGame, moveCount: number): boolean =>
  hasTwoValues && moves.length <= moveCount;
