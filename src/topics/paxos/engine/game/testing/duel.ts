import { drawInt, type RandomState, seedRandom } from '#core/random.ts';
import { listChosen } from '../../spec/chosen.ts';
import { createModelConfig } from '../../spec/model-config.ts';
import { gameEngine } from '../engine.ts';
import { listProposedValues } from '../messages.ts';
import type { GameAction, GameConfig, GameState } from '../types.ts';

/** Two members lead in turn, and the third decides between them. */
export const DUEL_CONFIG: GameConfig = {
  board: createModelConfig({ acceptors: 3, values: 2, ballots: 8 }),
  replies: 'at-once',
  leaders: 2,
};

/** Acceptor that never leads. */
const THIRD_MEMBER = 2;
/** Tick of each move within an attempt; the last is the third member's vote. */
const MOVE_TICKS = [0, 2, 3, 6, 8, 10] as const;
/** Start of the second leader, in the middle of the first one's attempt. */
const RIVAL_START_TICK = 5;
/** Upper bound of the first backoff. The bound doubles with each attempt. */
const FIRST_BACKOFF_TICKS = 8;

export interface DuelOptions {
  /** Whether a leader that was overtaken waits before it tries again. */
  readonly backoff: boolean;
  readonly seed: number;
}

interface Leader {
  readonly member: number;
  readonly preferredValue: number;
  readonly ballot: number;
  /** Index of the next move in `MOVE_TICKS`. */
  readonly moveIndex: number;
  /** Tick of the next move. */
  readonly nextTick: number;
  readonly attempts: number;
}

/**
 * Simulates two competing leaders until a value is chosen or the ballots run out. Each prepares,
 * gets its own and the third member's promise, proposes, and fails if the third member has since
 * promised the rival. Ticks exist only in this simulation. Deterministic for the same options.
 */
export function simulateDuel({ backoff, seed }: DuelOptions): readonly GameAction[] {
  const moves: GameAction[] = [];
  let state = gameEngine.init(DUEL_CONFIG, seed);
  let random = seedRandom(seed);
  let leaders: readonly Leader[] = [0, 1].map((member) => ({
    member,
    preferredValue: member,
    ballot: member,
    moveIndex: 0,
    nextTick: member * RIVAL_START_TICK,
    attempts: 1,
  }));
  while (listChosen(state.spec).length === 0) {
    const next = leaders.reduce((a, b) => (b.nextTick < a.nextTick ? b : a));
    if (next.ballot >= DUEL_CONFIG.board.ballots) break;
    const action = getNextAction(state, next);
    let after: Leader;
    if (gameEngine.refusalReason(state, action) === null) {
      moves.push(action);
      state = gameEngine.step(state, action).state;
      const gap = MOVE_TICKS[next.moveIndex + 1]! - MOVE_TICKS[next.moveIndex]!;
      after = { ...next, moveIndex: next.moveIndex + 1, nextTick: next.nextTick + gap };
    } else [after, random] = scheduleRetry(next, leaders, backoff, random);
    leaders = leaders.map((leader) => (leader.member === next.member ? after : leader));
  }
  return moves;
}

/** Returns the next action of a leader's attempt. */
function getNextAction(
  state: GameState,
  { member, preferredValue, ballot, moveIndex }: Leader,
): GameAction {
  const value = listProposedValues(state, ballot)[0] ?? chooseValue(state, ballot, preferredValue);
  const attempt: readonly GameAction[] = [
    { type: 'ask', ballot },
    { type: 'promise', ballot, member: THIRD_MEMBER },
    { type: 'promise', ballot, member },
    { type: 'propose', ballot, value },
    { type: 'vote', ballot, member, value },
    { type: 'vote', ballot, member: THIRD_MEMBER, value },
  ];
  return attempt[moveIndex]!;
}

/** Returns the preferred value if it is allowed, otherwise the forced one. */
function chooseValue(state: GameState, ballot: number, preferredValue: number): number {
  const action: GameAction = { type: 'propose', ballot, value: preferredValue };
  return gameEngine.refusalReason(state, action) === null ? preferredValue : 1 - preferredValue;
}

/** Moves a preempted leader to its next ballot above the rival's, at once or after a backoff. */
function scheduleRetry(
  leader: Leader,
  leaders: readonly Leader[],
  backoff: boolean,
  random: RandomState,
): readonly [Leader, RandomState] {
  const other = leaders.find((l) => l.member !== leader.member)!;
  let ballot = leader.ballot + 2;
  while (ballot < other.ballot) ballot += 2;
  const maxWait = backoff ? FIRST_BACKOFF_TICKS * 2 ** (leader.attempts - 1) : 0;
  const [wait, after] = maxWait === 0 ? [0, random] : drawInt(random, 0, maxWait);
  const nextTick = leader.nextTick + 1 + wait;
  return [{ ...leader, ballot, moveIndex: 0, nextTick, attempts: leader.attempts + 1 }, after];
}
