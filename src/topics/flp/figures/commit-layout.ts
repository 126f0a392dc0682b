import { type Graph, getConfiguration } from '../engine/graph.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Displacement per kind of step, in drawing units. */
export interface LayoutSpacing {
  /** Horizontal offset of a counted vote; a participant's step is three times that. */
  readonly unit: number;
  /** Vertical offset of each step. */
  readonly layer: number;
  /** Horizontal offsets once the coordinator has aborted or committed. */
  readonly abortOffset: number;
  readonly commitOffset: number;
}

/** Each participant has its own direction, so that steps of two form a parallelogram. */
const X_UNITS_BY_PROCESS = [0, 3, -3];

/**
 * Returns the position of each node of two-phase commit with at most two participants. Every kind
 * of step adds a fixed vector, so commuting steps form parallelograms and all timeouts are
 * parallel.
 */
export function layOutCommitGraph(graph: Graph, spacing: LayoutSpacing): readonly Point[] {
  return graph.keys.map((_, node) => getNodePosition(graph, node, spacing));
}

function getNodePosition(graph: Graph, node: number, spacing: LayoutSpacing): Point {
  const { system } = graph;
  const { stateIds, buffer } = getConfiguration(graph, node);
  const states = stateIds.map((id) => system.getState(id));
  const begun = states.map(({ data }) => (data as { begun: boolean }).begun);
  const countPending = (to: number) => buffer.filter((id) => system.getProcess(id) === to).length;
  const coordinator = states[0]!;
  const votes = begun.slice(1).filter(Boolean).length - countPending(0);
  let x = votes - (begun[0] ? 1 : 0);
  let layer = votes + (begun[0] ? 1 : 0);
  states.forEach((_, p) => {
    if (p === 0) return;
    const decisionsReceived = coordinator.output === null ? 0 : 1 - countPending(p);
    const moves = (begun[p] ? 1 : 0) + decisionsReceived;
    x += X_UNITS_BY_PROCESS[p]! * moves;
    layer += moves;
  });
  const { output, input } = coordinator;
  const decisionOffset =
    output === null ? 0 : output === 0 ? spacing.abortOffset : spacing.commitOffset;
  // The last vote decides by itself; an empty delivery is a step of its own.
  const timedOut = output === 0 && input === 1 ? 1 : 0;
  return { x: x * spacing.unit + decisionOffset, y: (layer + timedOut) * spacing.layer };
}
