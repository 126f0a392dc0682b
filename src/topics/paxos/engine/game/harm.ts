import type { SlicedTask } from '../../../../lab/slices.ts';
import { membersOf } from '../spec/board.ts';
import { disagreement, isSafeForGood } from '../spec/invariants.ts';
import { identify } from '../spec/paxos.ts';
import type { Board, Quorum } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import type { GameAction, GameState } from './types.ts';

/** What can come of a position while everybody keeps to the rules. */
export interface Harm {
  /** The shortest way to two winners; `null` where none was found. */
  readonly moves: readonly GameAction[] | null;
  /** No way is shorter than this. */
  readonly beyond: number;
}

interface Reached {
  readonly state: GameState;
  readonly moves: number;
  readonly from: Reached | null;
  readonly by: GameAction | null;
}

/** Positions looked at, at most: some seconds of work. */
const MOST = 12_000;

/**
 * The shortest way from here to two winners, looked for first where the fewest moves are missing.
 * It plays on the table itself: a packed state knows neither lost messages nor who is away, and has
 * no room for what members have reported on so large a board.
 */
export function* shortestHarm(start: GameState, most = MOST): SlicedTask<unknown, Harm> {
  if (isSafeForGood(start.spec)) return { moves: null, beyond: Number.POSITIVE_INFINITY };
  const distance = distanceOn(start.config.board);
  const best = new Map([[keyOf(start), 0]]);
  const levels: Reached[][] = [];
  // A way is never shorter than what was known of its beginning.
  const put = (reached: Reached, known: number) => {
    const length = Math.max(known, reached.moves + distance(reached.state));
    if (length === Number.POSITIVE_INFINITY) return;
    levels[length] ??= [];
    levels[length].push(reached);
  };
  put({ state: start, moves: 0, from: null, by: null }, 0);
  let seen = 0;
  for (let length = 0; length < levels.length; length += 1) {
    for (let next = levels[length]?.pop(); next; next = levels[length]!.pop()) {
      if (best.get(keyOf(next.state))! < next.moves) continue;
      if (disagreement(next.state.spec) !== null) return { moves: wayTo(next), beyond: length };
      if (seen === most) return { moves: null, beyond: length };
      seen += 1;
      yield;
      for (const by of gameEngine.enabled(next.state)) {
        if (by.type === 'crash' || by.type === 'drop') continue;
        const { state } = gameEngine.step(next.state, by);
        const key = keyOf(state);
        const moves = next.moves + 1;
        if ((best.get(key) ?? Number.POSITIVE_INFINITY) <= moves) continue;
        best.set(key, moves);
        put({ state, moves, from: next, by }, length);
      }
    }
  }
  return { moves: null, beyond: Number.POSITIVE_INFINITY };
}

function wayTo(last: Reached): readonly GameAction[] {
  const moves: GameAction[] = [];
  for (let at = last; at.from; at = at.from) moves.push(at.by!);
  return moves.reverse();
}

function keyOf({ spec, post, away }: GameState): string {
  return `${identify(spec)} ${away} ${post.map((l) => Math.min(l.arrived, 1)).join('')}`;
}

/** By set of members: how many more it takes until a quorum is among them. */
function lackingOf(acceptors: number, quorums: readonly Quorum[]): readonly number[] {
  return Array.from({ length: 2 ** acceptors }, (_, set) =>
    Math.min(...quorums.map((quorum) => membersOf(quorum & ~set).length)),
  );
}

/**
 * Moves that it takes at least until two colours have won, from any position of a board: votes, and
 * in a ballot without a proposal also the question, the promises and the proposal.
 */
function distanceOn({ acceptors, values, ballots, quorums1, quorums2, broken }: Board) {
  const promises = lackingOf(acceptors, quorums1);
  const votes = lackingOf(acceptors, quorums2);
  const everyBallot = Array.from({ length: ballots }, (_, ballot) => ballot);
  // Where these are off, a proposal may need no promise of its own.
  const asks = !['skip-phase-1', 'late-promises', 'equivocate'].includes(broken ?? '');
  return ({ spec }: GameState): number => {
    const asked = everyBallot.map(() => 1);
    const promised = everyBallot.map(() => 0);
    const proposed = everyBallot.map(() => 0);
    const voters = everyBallot.map(() => Array.from({ length: values }, () => 0));
    for (const message of spec.messages) {
      const { type, ballot } = message;
      if (type === '1a') asked[ballot] = 0;
      else if (type === '1b') promised[ballot]! |= 1 << message.acceptor;
      else if (type === '2a') proposed[ballot]! |= 1 << message.value;
      else voters[ballot]![message.value]! |= 1 << message.acceptor;
    }
    const missing = everyBallot.map((ballot) =>
      Array.from({ length: values }, (_, value) => {
        const there = proposed[ballot]!;
        if (there !== 0 && ((there >>> value) & 1) === 0) return Number.POSITIVE_INFINITY;
        const open = spec.maxBal.reduce(
          (set, most, a) => (most <= ballot ? set | (1 << a) : set),
          0,
        );
        const cast = voters[ballot]![value]!;
        if (broken === null && votes[cast | open]! > 0) return Number.POSITIVE_INFINITY;
        const preparing = asks ? 1 + asked[ballot]! + promises[promised[ballot]!]! : 1;
        return votes[cast]! + (there === 0 ? preparing : 0);
      }),
    );
    return nearestPair(missing, (ballot) => proposed[ballot] !== 0 || broken === 'equivocate');
  };
}

/** The least that two values take together, in one ballot only where it can have both. */
function nearestPair(
  missing: readonly (readonly number[])[],
  canHaveBoth: (ballot: number) => boolean,
): number {
  let least = Number.POSITIVE_INFINITY;
  for (const [ballot, here] of missing.entries()) {
    for (const [other, there] of missing.entries()) {
      if (ballot === other && !canHaveBoth(ballot)) continue;
      for (let value = 1; value < here.length; value += 1) {
        for (let rival = 0; rival < value; rival += 1) {
          least = Math.min(least, here[value]! + there[rival]!);
        }
      }
    }
  }
  return least;
}
