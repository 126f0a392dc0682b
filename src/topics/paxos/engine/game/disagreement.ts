import type { SlicedTask } from '#core/slices.ts';
import { isRuleOff } from '../spec/broken-rules.ts';
import { checkAgreement, satisfiesInductiveInvariant } from '../spec/invariants.ts';
import { listMembers } from '../spec/model-config.ts';
import { getStateKey } from '../spec/paxos.ts';
import type { ModelConfig, Quorum } from '../spec/types.ts';
import { gameEngine } from './engine.ts';
import type { GameAction, GameState } from './types.ts';

/** Result of a search for legal actions that lead to two chosen values. */
export interface DisagreementResult {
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

/** Default search limit, which takes a few seconds. */
const MAX_EXPANDED_STATES = 12_000;

/**
 * Runs an A* search for two chosen values. Uses game states, since a packed state has no lost
 * messages or crashed members, and no room for the reported votes of a model this large.
 */
export function* findShortestDisagreement(
  start: GameState,
  maxStates = MAX_EXPANDED_STATES,
): SlicedTask<unknown, DisagreementResult> {
  if (satisfiesInductiveInvariant(start.spec))
    return { moves: null, lowerBound: Number.POSITIVE_INFINITY };
  const distance = createHeuristic(start.config.board);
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
      if (checkAgreement(next.state.spec) !== null)
        return { moves: tracePath(next), lowerBound: length };
      if (expandedCount === maxStates) return { moves: null, lowerBound: length };
      expandedCount += 1;
      yield;
      for (const action of gameEngine.enabled(next.state)) {
        if (action.type === 'crash' || action.type === 'drop') continue;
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

/** Returns, by bit set of members, the number of members that it lacks to contain a quorum. */
function createShortfallTable(acceptors: number, quorums: readonly Quorum[]): readonly number[] {
  return Array.from({ length: 2 ** acceptors }, (_, set) =>
    Math.min(...quorums.map((quorum) => listMembers(quorum & ~set).length)),
  );
}

/**
 * Creates a lower bound on the actions until two values are chosen: the missing votes and, in a
 * ballot without a proposal, the prepare request, the promises and the proposal.
 */
function createHeuristic(board: ModelConfig) {
  const { acceptors, values, ballots, quorums1, quorums2, broken } = board;
  const promises = createShortfallTable(acceptors, quorums1);
  const votes = createShortfallTable(acceptors, quorums2);
  const everyBallot = Array.from({ length: ballots }, (_, ballot) => ballot);
  // With one of these rules disabled, a proposal may need no quorum of its own.
  const needsPhase1 = !(
    ['skip-phase-1', 'late-promises', 'equivocate', 'count-twice'] as const
  ).some((rule) => isRuleOff(board, rule));
  return ({ spec }: GameState): number => {
    const prepareCost = everyBallot.map(() => 1);
    const promised = everyBallot.map(() => 0);
    const proposed = everyBallot.map(() => 0);
    const voters = everyBallot.map(() => Array.from({ length: values }, () => 0));
    for (const message of spec.messages) {
      const { type, ballot } = message;
      if (type === '1a') prepareCost[ballot] = 0;
      else if (type === '1b') promised[ballot]! |= 1 << message.acceptor;
      else if (type === '2a') proposed[ballot]! |= 1 << message.value;
      else voters[ballot]![message.value]! |= 1 << message.acceptor;
    }
    const missing = everyBallot.map((ballot) =>
      Array.from({ length: values }, (_, value) => {
        const proposedValues = proposed[ballot]!;
        if (proposedValues !== 0 && ((proposedValues >>> value) & 1) === 0)
          return Number.POSITIVE_INFINITY;
        const eligibleVoters = spec.maxBal.reduce(
          (set, maxBal, a) => (maxBal <= ballot ? set | (1 << a) : set),
          0,
        );
        const cast = voters[ballot]![value]!;
        if (broken === null && votes[cast | eligibleVoters]! > 0) return Number.POSITIVE_INFINITY;
        const proposalCost = needsPhase1
          ? 1 + prepareCost[ballot]! + promises[promised[ballot]!]!
          : 1;
        return votes[cast]! + (proposedValues === 0 ? proposalCost : 0);
      }),
    );
    return findMinPairCost(
      missing,
      (ballot) => proposed[ballot] !== 0 || isRuleOff(board, 'equivocate'),
    );
  };
}

/**
 * Returns the lowest total cost of two different values; they share a ballot only if `canHaveBoth`.
 */
function findMinPairCost(
  missing: readonly (readonly number[])[],
  canHaveBoth: (ballot: number) => boolean,
): number {
  let minCost = Number.POSITIVE_INFINITY;
  for (const [ballot, costs] of missing.entries()) {
    for (const [other, otherCosts] of missing.entries()) {
      if (ballot === other && !canHaveBoth(ballot)) continue;
      for (let value = 1; value < costs.length; value += 1) {
        for (let rival = 0; rival < value; rival += 1) {
          minCost = Math.min(minCost, costs[value]! + otherCosts[rival]!);
        }
      }
    }
  }
  return minCost;
}
