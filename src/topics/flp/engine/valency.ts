import type { Graph } from './graph.ts';
import type { Bit } from './protocol.ts';

/** A set of decision values: 1 is {0}, 2 is {1}, 3 is both. */
export type ValueSet = 0 | 1 | 2 | 3;

export const ZERO = 1;
export const ONE = 2;
export const BOTH = 3;

/**
 * Class of a configuration by its reachable decisions. `conflicted`: both values are decided.
 * `blocked`: no decision is reachable. `open`: none is reachable within the protocol's bound.
 */
export type Valency = 'zero' | 'one' | 'bivalent' | 'conflicted' | 'blocked' | 'open';

/**
 * Incoming edges: the predecessors of node `i` are `sources` from `firstEdge[i]` up to `firstEdge[i
 * + 1]`.
 */
export interface ReverseEdges {
  readonly firstEdge: Int32Array;
  readonly sources: Int32Array;
  /** Index of each edge in the forward graph. */
  readonly edges: Int32Array;
}

const SLICE_SIZE = 2000;
/** Iterations between yields in loops with a trivial body. */
const CHEAP_SLICE_SIZE = 50_000;

/** Computes for each node the `ValueSet` that its processes have decided. */
export function* computeDecided(graph: Graph): Generator<void, Uint8Array, void> {
  const { system, keys } = graph;
  const decided = new Uint8Array(keys.length);
  for (let node = 0; node < decided.length; node += 1) {
    if (node % SLICE_SIZE === SLICE_SIZE - 1) yield;
    for (let p = 0; p < system.processes; p += 1) {
      const { output } = system.getState(keys[node]!.charCodeAt(p));
      if (output !== null) decided[node]! |= toValueSet(output);
    }
  }
  return decided;
}

export const toValueSet = (value: Bit): ValueSet => (value === 0 ? ZERO : ONE);

export function* buildReverseEdges({
  firstEdge,
  targets,
}: Graph): Generator<void, ReverseEdges, void> {
  const nodes = firstEdge.length - 1;
  const starts = new Int32Array(nodes + 1);
  for (let edge = 0; edge < targets.length; edge += 1) {
    if (edge % CHEAP_SLICE_SIZE === CHEAP_SLICE_SIZE - 1) yield;
    starts[targets[edge]! + 1]! += 1;
  }
  for (let node = 0; node < nodes; node += 1) starts[node + 1]! += starts[node]!;
  yield;
  const next = starts.slice(0, nodes);
  const sources = new Int32Array(targets.length);
  const edges = new Int32Array(targets.length);
  for (let node = 0; node < nodes; node += 1) {
    if (node % SLICE_SIZE === SLICE_SIZE - 1) yield;
    for (let edge = firstEdge[node]!; edge < firstEdge[node + 1]!; edge += 1) {
      const index = next[targets[edge]!]!++;
      sources[index] = node;
      edges[index] = edge;
    }
  }
  return { firstEdge: starts, sources, edges };
}

/**
 * Computes V(C) for each node: the values decided in it or in any reachable node. Propagates
 * backwards from the decisions, which handles cycles. Ignores the edges of `stoppedProcess` (-1 for
 * none).
 */
export function* computeReachable(
  { system, events }: Graph,
  reverseEdges: ReverseEdges,
  decided: Uint8Array,
  stoppedProcess = -1,
): Generator<void, Uint8Array, void> {
  const values = decided.slice();
  const worklist: number[] = [];
  for (let node = 0; node < values.length; node += 1) {
    if (node % CHEAP_SLICE_SIZE === CHEAP_SLICE_SIZE - 1) yield;
    if (values[node]) worklist.push(node);
  }
  let turn = 0;
  for (let node = worklist.pop(); node !== undefined; node = worklist.pop()) {
    turn += 1;
    if (turn % SLICE_SIZE === 0) yield;
    for (let i = reverseEdges.firstEdge[node]!; i < reverseEdges.firstEdge[node + 1]!; i += 1) {
      if (
        stoppedProcess >= 0 &&
        system.getProcess(events[reverseEdges.edges[i]!]!) === stoppedProcess
      )
        continue;
      const source = reverseEdges.sources[i]!;
      const union = values[source]! | values[node]!;
      if (union === values[source]) continue;
      values[source] = union;
      worklist.push(source);
    }
  }
  return values;
}

/** Classifies a configuration by the `ValueSet`s of its reachable and its decided values. */
export function toValency(values: number, decided: number, isBounded: boolean): Valency {
  if (decided === BOTH) return 'conflicted';
  if (values === BOTH) return 'bivalent';
  if (values === ZERO) return 'zero';
  if (values === ONE) return 'one';
  return isBounded ? 'open' : 'blocked';
}
