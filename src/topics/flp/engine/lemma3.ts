import { type Analysis, isNoOpEvent, isUndecidedBivalent } from './analysis.ts';
import { type Graph, getConfiguration, listDeliveries } from './graph.ts';
import { translateDelivery } from './quotient.ts';
import { BOTH } from './valency.ts';

/** A path that ends with a given event in a bivalent configuration (Lemma 3). */
export interface Detour {
  /** Edges taken first, none of which is the event itself. */
  readonly prefixEdges: readonly number[];
  /** Edge of the event; -1 if it changes nothing. */
  readonly eventEdge: number;
  /** Nodes directly before and after the event. */
  readonly from: number;
  readonly to: number;
}

/** A configuration reached without the event. */
interface SearchNode {
  readonly node: number;
  /** ID of the event at this node; `STALE_EVENT` once the quotient has dropped its message. */
  readonly event: number;
  /** Edge from `parent`; -1 at the start. */
  readonly edge: number;
  readonly parent: SearchNode | null;
}

/** Upper bound on event IDs, for packing a node and an event into one number. */
const EVENT_ID_RANGE = 2 ** 17;

/**
 * Searches breadth first along edges other than the event (p, m). A quotient renumbers the message
 * along the path, so one node may be yielded with several IDs for the event.
 */
export function* searchWithoutEvent(
  graph: Graph,
  node: number,
  event: number,
  canEnter: (node: number) => boolean,
): Generator<SearchNode, void, void> {
  const { system, firstEdge, events, targets } = graph;
  const queue: SearchNode[] = [{ node, event, edge: -1, parent: null }];
  const seen = new Set([node * EVENT_ID_RANGE + event]);
  for (const parent of queue) {
    yield parent;
    for (let edge = firstEdge[parent.node]!; edge < firstEdge[parent.node + 1]!; edge += 1) {
      const target = targets[edge]!;
      if (system.getDelivery(events[edge]!) === parent.event || !canEnter(target)) continue;
      const next = translateDelivery(graph, edge, parent.event);
      const key = target * EVENT_ID_RANGE + next;
      if (seen.has(key)) continue;
      seen.add(key);
      queue.push({ node: target, event: next, edge, parent });
    }
  }
}

/**
 * Checks Lemma 3 for one bivalent node and one event (p, m): finds the nearest configuration,
 * reached without the event, in which applying it gives a bivalent one. Returns `null` if there is
 * none, which the paper excludes for protocols that tolerate a fault. The scheduler chooses coin
 * results. Univalent nodes are not entered, as their successors are univalent too. An event that
 * would exceed the quotient's lead is deferred.
 */
export function findDetour(
  { graph, reachable }: Analysis,
  node: number,
  event: number,
): Detour | null {
  const isBivalent = (target: number) => reachable[target] === BOTH;
  for (const reached of searchWithoutEvent(graph, node, event, isBivalent)) {
    const from = reached.node;
    const bivalentEdge = listEventEdges(graph, from, reached.event).find((edge) =>
      isBivalent(graph.targets[edge]!),
    );
    const isBivalentNoOp = isNoOpEvent(graph, from, reached.event) && isBivalent(from);
    if (bivalentEdge === undefined && !isBivalentNoOp) continue;
    const prefixEdges: number[] = [];
    for (let at = reached; at.parent; at = at.parent) prefixEdges.push(at.edge);
    const end =
      bivalentEdge === undefined
        ? { eventEdge: -1, to: from }
        : { eventEdge: bivalentEdge, to: graph.targets[bivalentEdge]! };
    return { prefixEdges: prefixEdges.reverse(), from, ...end };
  }
  return null;
}

/** Lists the edges of an event (p, m): one per coin result, none if it is a no-op or deferred. */
function listEventEdges(
  { system, firstEdge, events }: Graph,
  node: number,
  event: number,
): readonly number[] {
  const edges: number[] = [];
  for (let edge = firstEdge[node]!; edge < firstEdge[node + 1]!; edge += 1) {
    if (system.getDelivery(events[edge]!) === event) edges.push(edge);
  }
  return edges;
}

/** Results of Lemma 3 over all pairs of an undecided bivalent configuration and an event. */
export interface Lemma3Count {
  readonly holds: number;
  readonly fails: number;
  /** Maximum number of events that had to precede the event. */
  readonly longestDetour: number;
  readonly failuresByProcess: readonly number[];
}

/**
 * Lists the IDs of all applicable events, deferred ones and no-ops included. A quotient drops
 * messages without effect, so there empty deliveries without effect are omitted too.
 */
export function listLemma3Events({ graph }: Analysis, node: number): readonly number[] {
  const { system } = graph;
  const events = listDeliveries(system, getConfiguration(graph, node));
  if (!system.protocol.quotient) return events;
  return events.filter((event) => !isNoOpEvent(graph, node, event));
}

export function* countLemma3(
  analysis: Analysis,
  sliceSize = 20,
): Generator<number, Lemma3Count, void> {
  const { graph } = analysis;
  const failuresByProcess = Array.from({ length: graph.system.processes }, () => 0);
  let [holds, fails, longestDetour] = [0, 0, 0];
  for (let node = 0; node < graph.keys.length; node += 1) {
    if (node % sliceSize === sliceSize - 1) yield node;
    if (!isUndecidedBivalent(analysis, node)) continue;
    for (const event of listLemma3Events(analysis, node)) {
      const found = findDetour(analysis, node, event);
      if (found) {
        holds += 1;
        longestDetour = Math.max(longestDetour, found.prefixEdges.length);
      } else {
        fails += 1;
        failuresByProcess[graph.system.getProcess(event)]! += 1;
      }
    }
  }
  return { holds, fails, longestDetour, failuresByProcess };
}
