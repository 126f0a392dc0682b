import type { Analysis } from '../analysis.ts';
import { locateInGraph } from '../exact-configuration.ts';
import type { FlpState } from './types.ts';

/** Returns the graph node of a run's state; -1 if it is outside the graph. */
export function findNode({ graph }: Analysis, state: FlpState): number {
  return locateInGraph(graph, state).node;
}
