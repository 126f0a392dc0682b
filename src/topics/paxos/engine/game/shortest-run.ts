import type { SlicedTask } from '#core/slices.ts';
import { isRuleOff } from '../spec/broken-rules.ts';
import { getStateKey } from '../spec/paxos.ts';
import { gameEngine } from './engine.ts';
import type { GameAction, GameState } from './types.ts';

export interface Goal {
  isReached(state: GameState): boolean;
  /** Lower bound on the number of actions that the goal still needs; infinite if it is out of reach. */
  distance(state: GameState): number;
  /** Whether a shortest run may need an action. */
  isUseful(action: GameAction, state: GameState): boolean;
  /** Whether the first of equally good actions is taken, such as the lowest ballot. Default: the last. */
  readonly prefersFirst?: boolean;
}

/** Result of a search for legal actions that lead to a goal. */
export interface SearchResult {
  /** Shortest such sequence; `null` if none was found. */
  readonly moves: readonly GameAction[] | null;
  /** Lower bound on the length of such a sequence; infinite if none exists. */
  readonly lowerBound: number;
}

interface SearchNode {
  readonly state: GameState;
  readonly depth: number;
  readonly parent: SearchNode | null;
  readonly action: GameAction | null;
}

/**
 * Runs an A* search for a goal. Uses game states, since a packed state has no lost
 * messages or crashed members, and no room for the reported votes of a model this large.
 */
export function* findShortestRun(
  start: GameState,
  { isReached, distance, isUseful, prefersFirst }: Goal,
  maxStates = Number.POSITIVE_INFINITY,
): SlicedTask<unknown, SearchResult> {
  const best = new Map([[getSearchKey(start), 0]]);
  const levels: SearchNode[][] = [];
  // A node's bound is never lower than its parent's.
  const enqueue = (node: SearchNode, parentBound: number) => {
    const length = Math.max(parentBound, node.depth + distance(node.state));
    if (length === Number.POSITIVE_INFINITY) return;
    levels[length] ??= [];
    levels[length].push(node);
  };
  enqueue({ state: start, depth: 0, parent: null, action: null }, 0);
  let expandedCount = 0;
  for (let length = 0; length < levels.length; length += 1) {
    for (let next = levels[length]?.pop(); next; next = levels[length]!.pop()) {
      if (best.get(getSearchKey(next.state))! < next.depth) continue;
      if (isReached(next.state)) return { moves: tracePath(next), lowerBound: length };
      if (expandedCount === maxStates) return { moves: null, lowerBound: length };
      expandedCount += 1;
      yield;
      const actions = gameEngine.enabled(next.state);
      for (const action of prefersFirst ? actions.toReversed() : actions) {
        if (!isUseful(action, next.state)) continue;
        const { state } = gameEngine.step(next.state, action);
        const key = getSearchKey(state);
        const depth = next.depth + 1;
        if ((best.get(key) ?? Number.POSITIVE_INFINITY) <= depth) continue;
        best.set(key, depth);
        enqueue({ state, depth, parent: next, action }, length);
      }
    }
  }
  return { moves: null, lowerBound: Number.POSITIVE_INFINITY };
}

function tracePath(last: SearchNode): readonly GameAction[] {
  const moves: GameAction[] = [];
  for (let at = last; at.parent; at = at.parent) moves.push(at.action!);
  return moves.reverse();
}

function getSearchKey({ spec, network, crashed }: GameState): string {
  const countsCopies = isRuleOff(spec.board, 'count-twice');
  const statuses = network.map(({ kind, ballot, member, deliveries, inFlight }) =>
    countsCopies && kind === '1b'
      ? `(${[ballot, member, deliveries, inFlight]})`
      : Math.min(deliveries, 1),
  );
  return `${getStateKey(spec)} ${crashed} ${statuses.join('')}`;
}
