import { type Analysis, findEdge, isNoOpEvent } from './analysis.ts';
import { type Graph, getConfiguration, listApplicableEvents } from './graph.ts';
import { STALE_EVENT, translateEvent } from './quotient.ts';
import { BOTH, ONE, ZERO } from './valency.ts';

/**
 * A configuration C (`node`) and events e, e′ such that e(C) and e(e′(C)) have opposite valency.
 */
export interface Hook {
  readonly node: number;
  /** ID of e; `otherEvent` is the ID of e′. */
  readonly event: number;
  readonly otherEvent: number;
  /** Node of e(C); `delayedTarget` is the node of e(e′(C)). */
  readonly directTarget: number;
  readonly delayedTarget: number;
}

/**
 * Yields the hooks at a node, one per ordered pair of events, with the same coin results for e both
 * times. A pair is skipped if, after e′, e changes nothing but the buffer.
 */
export function* findHooks({ graph, reachable }: Analysis, node: number): Generator<Hook> {
  const { system, firstEdge, events, targets } = graph;
  for (let i = firstEdge[node]!; i < firstEdge[node + 1]!; i += 1) {
    const [event, directTarget] = [events[i]!, targets[i]!];
    if (reachable[directTarget] !== ZERO && reachable[directTarget] !== ONE) continue;
    for (let j = firstEdge[node]!; j < firstEdge[node + 1]!; j += 1) {
      const otherEvent = events[j]!;
      if (system.getDelivery(event) === system.getDelivery(otherEvent)) continue;
      const translated = translateEvent(graph, j, event);
      // A message that the quotient has dropped can still be received.
      const edge = translated === STALE_EVENT ? j : findEdge(graph, targets[j]!, translated);
      if (edge < 0 || reachable[targets[edge]!] !== BOTH - reachable[directTarget]!) continue;
      yield { node, event, otherEvent, directTarget, delayedTarget: targets[edge]! };
    }
  }
}

/** Lemma 1 at one configuration: pairs of events at different processes, in both orders. */
export interface DiamondCount {
  readonly checked: number;
  readonly failed: number;
}

/**
 * Checks that all applicable events at different processes commute. No-ops count, except in a
 * quotient, which drops messages without effect. A pair is skipped if the quotient defers one order
 * because its first event exceeds the lead: that limit is the graph's, and the protocol allows both
 * orders.
 */
export function checkDiamonds(graph: Graph, node: number): DiamondCount {
  const { system } = graph;
  const events = listApplicableEvents(system, getConfiguration(graph, node)).filter(
    (event) => !system.protocol.quotient || !isNoOpEvent(graph, node, event),
  );
  let [checked, failed] = [0, 0];
  for (const [i, e] of events.entries()) {
    for (let j = i + 1; j < events.length; j += 1) {
      const f = events[j]!;
      if (system.getProcess(e) === system.getProcess(f)) continue;
      const [one, two] = [applyPair(graph, node, e, f), applyPair(graph, node, f, e)];
      if (one < 0 || two < 0) continue;
      checked += 1;
      if (one !== two) failed += 1;
    }
  }
  return { checked, failed };
}

/** Returns the node and round shift after e then f, packed into one number; -1 if deferred. */
function applyPair(graph: Graph, node: number, e: number, f: number): number {
  const edge = findEdge(graph, node, e);
  if (edge < 0 && isDeferred(graph, node, e)) return -1;
  const [middle, translated] =
    edge < 0 ? [node, f] : [graph.targets[edge]!, translateEvent(graph, edge, f)];
  const last = translated === STALE_EVENT ? -1 : findEdge(graph, middle, translated);
  if (last < 0 && isDeferred(graph, middle, translated)) return -1;
  const rounds = getRoundShift(graph, edge) + getRoundShift(graph, last);
  return rounds * graph.keys.length + (last < 0 ? middle : graph.targets[last]!);
}

const getRoundShift = ({ roundShifts }: Graph, edge: number): number =>
  edge < 0 ? 0 : roundShifts[edge]!;

/**
 * Whether an event has no edge because it exceeds the quotient's lead, rather than being a no-op.
 */
function isDeferred(graph: Graph, node: number, event: number): boolean {
  return graph.system.protocol.quotient !== undefined && !isNoOpEvent(graph, node, event);
}
