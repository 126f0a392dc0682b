import type { Analysis } from '../analysis.ts';
import {
  applyEvent,
  createInitialConfiguration,
  type ExactConfiguration,
} from '../exact-configuration.ts';
import type { Graph } from '../graph.ts';
import { findLasso, repeatLoop } from '../lasso.ts';
import type { Bit, FlpEvent } from '../protocol.ts';
import { listPathEvents } from '../run/analysis-queries.ts';

/** A run that ends in a fair, non-deciding cycle, which can repeat for ever. */
export interface FairLoop {
  readonly inputs: readonly Bit[];
  readonly events: readonly FlpEvent[];
  /** Number of events before the cycle. */
  readonly stem: number;
}

/** A viewer could not follow a longer loop. */
const MAX_LOOP_EVENTS = 12;
/** Limit on configurations visited, summed over all cycle searches. */
const MAX_VISITS = 3_000_000;
/** Times a candidate loop is replayed before it is accepted. */
const VERIFY_ITERATIONS = 50;

/**
 * Finds the fair, non-deciding loop nearest to a root; `null` if there is none within the limits.
 */
export function* findFairLoop(analysis: Analysis): Generator<void, FairLoop | null, void> {
  const { graph, decided } = analysis;
  const allProcessesMask = 2 ** graph.system.processes - 1;
  const parents = new Map<number, ParentLink | null>(graph.roots.map(({ node }) => [node, null]));
  let totalVisits = 0;
  for (const [node] of parents) {
    yield;
    const { cycle, visits } = findCycle(analysis, node, allProcessesMask);
    totalVisits += visits;
    if (totalVisits > MAX_VISITS) return null;
    if (cycle) {
      const loop = verifyLoop(analysis, tracePath(parents, node), cycle);
      if (loop) return loop;
    }
    for (let edge = graph.firstEdge[node]!; edge < graph.firstEdge[node + 1]!; edge += 1) {
      const target = graph.targets[edge]!;
      if (!decided[target] && !parents.has(target)) parents.set(target, { from: node, edge });
    }
  }
  return null;
}

interface ParentLink {
  readonly from: number;
  readonly edge: number;
}

function tracePath(
  parents: ReadonlyMap<number, ParentLink | null>,
  end: number,
): readonly number[] {
  const edges: number[] = [];
  for (let at = parents.get(end); at; at = parents.get(at.from)) edges.push(at.edge);
  return edges.reverse();
}

/** Finds the shortest cycle through `start` on which every process steps and none decides. */
function findCycle({ graph, decided }: Analysis, start: number, allProcessesMask: number) {
  const key = (node: number, steppedMask: number) => node * (allProcessesMask + 1) + steppedMask;
  const parents = new Map<number, ParentLink | null>([[key(start, 0), null]]);
  const depth = new Map([[key(start, 0), 0]]);
  for (const [at] of parents) {
    const [node, steppedMask] = [
      Math.floor(at / (allProcessesMask + 1)),
      at % (allProcessesMask + 1),
    ];
    if (node === start && steppedMask === allProcessesMask) {
      return { cycle: tracePath(parents, at), visits: parents.size };
    }
    if (depth.get(at)! === MAX_LOOP_EVENTS) break;
    for (let edge = graph.firstEdge[node]!; edge < graph.firstEdge[node + 1]!; edge += 1) {
      const target = graph.targets[edge]!;
      const next = key(target, steppedMask | (1 << graph.system.getProcess(graph.events[edge]!)));
      if (decided[target] || parents.has(next)) continue;
      parents.set(next, { from: at, edge });
      depth.set(next, depth.get(at)! + 1);
    }
  }
  return { cycle: null, visits: parents.size };
}

/** Returns the loop as a run if it is fair and stays undecided when replayed; otherwise `null`. */
function verifyLoop(
  analysis: Analysis,
  stem: readonly number[],
  cycle: readonly number[],
): FairLoop | null {
  const { graph } = analysis;
  const { protocol } = graph.system;
  const events = listPathEvents(analysis, [...stem, ...cycle], 0);
  const inputs = getRootInputs(graph, [...stem, ...cycle][0]!);
  const lasso = findLasso(protocol, inputs, events);
  if (!lasso || lasso.violations.length > 0 || lasso.loop.length !== cycle.length) return null;
  const forward = (configuration: ExactConfiguration, event: FlpEvent) =>
    applyEvent(protocol, configuration, event);
  const start = events
    .slice(0, stem.length)
    .reduce(forward, createInitialConfiguration(protocol, inputs));
  let configuration = lasso.loop.reduce(forward, start);
  for (let time = 1; time <= VERIFY_ITERATIONS; time += 1) {
    configuration = repeatLoop(protocol, start, lasso, time).reduce(forward, configuration);
    if (configuration.localStates.some(({ output }) => output !== null)) return null;
  }
  return { inputs, events, stem: stem.length };
}

/** Returns the input vector of the root that an edge leaves. */
export function getRootInputs({ roots, firstEdge }: Graph, edge: number): readonly Bit[] {
  return roots.find(({ node }) => edge >= firstEdge[node]! && edge < firstEdge[node + 1]!)!.inputs;
}
