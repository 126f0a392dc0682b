import type { Analysis } from './analysis.ts';
import { applyEvent, type ExactConfiguration, locateInGraph } from './exact-configuration.ts';
import { findDetour } from './lemma3.ts';
import type { FlpEvent } from './protocol.ts';
import { toGraphEvent, toRunEvent } from './quotient.ts';
import { BOTH } from './valency.ts';

/**
 * One stage of the proof's adversary: process `p`, the head of the queue, receives its oldest
 * message.
 */
export interface AdversaryStage {
  readonly p: number;
  /** The oldest message to p when the stage began, or `null` where there was none. */
  readonly message: string | null;
  /**
   * Schedule of the stage, with the run's real round numbers. The last event is (`p`, `message`).
   */
  readonly events: readonly FlpEvent[];
  /** Configuration after the stage. */
  readonly configuration: ExactConfiguration;
}

/**
 * Plays one stage with p at the head: its oldest message arrives last, and the result is bivalent.
 * Returns `null` if Lemma 3 fails. Messages that the quotient has dropped arrive at once, as they
 * change nothing. Throws `RangeError` unless the run is at a bivalent configuration of the graph.
 */
export function playStage(
  analysis: Analysis,
  configuration: ExactConfiguration,
  p: number,
): AdversaryStage | null {
  const { graph, reachable } = analysis;
  const { node, rounds } = locateInGraph(graph, configuration);
  if (reachable[node] !== BOTH)
    throw new RangeError('Only a bivalent configuration can be kept so.');
  const message = configuration.buffer.find(({ to }) => to === p)?.message ?? null;
  const path = findDetour(analysis, node, toGraphEvent(graph, node, rounds, { p, message }));
  if (!path) return null;
  const events: FlpEvent[] = [];
  let roundOffset = rounds;
  for (const edge of path.prefixEdges) {
    events.push(toRunEvent(graph, graph.events[edge]!, roundOffset));
    roundOffset += graph.roundShifts[edge]!;
  }
  events.push(
    path.eventEdge < 0
      ? { p, message }
      : toRunEvent(graph, graph.events[path.eventEdge]!, roundOffset),
  );
  const { protocol } = graph.system;
  return {
    p,
    message,
    events,
    configuration: events.reduce((l, e) => applyEvent(protocol, l, e), configuration),
  };
}
