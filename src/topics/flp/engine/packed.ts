import type { Analysis } from './analysis.ts';
import type { Graph, Root } from './graph.ts';
import { createProtocol, type ProtocolSpec } from './protocols/index.ts';
import { type InternTables, TransitionSystem } from './transition-system.ts';
import type { ReverseEdges } from './valency.ts';

/**
 * An analysis as plain data and typed arrays, transferable between threads without a copy.
 * Functions cannot be transferred, so the protocol is given by its spec.
 */
export interface PackedAnalysis
  extends Pick<Analysis, 'decided' | 'reachable' | 'reachableIfStopped'> {
  readonly spec: ProtocolSpec;
  readonly tables: InternTables;
  readonly roots: readonly Root[];
  /** Concatenated configuration keys; `keyEnds` has the end offset of each. */
  readonly keys: Uint16Array;
  readonly keyEnds: Int32Array;
  readonly edges: Pick<Graph, 'firstEdge' | 'events' | 'targets' | 'roundShifts'>;
  readonly reverseEdges: ReverseEdges;
}

const NODES_PER_SLICE = 500;

export function* packAnalysis(
  { graph, reverseEdges, decided, reachable, reachableIfStopped }: Analysis,
  spec: ProtocolSpec,
): Generator<void, PackedAnalysis, void> {
  const { system, roots, firstEdge, events, targets, roundShifts } = graph;
  const keys = new Uint16Array(graph.keys.reduce((sum, { length }) => sum + length, 0));
  const keyEnds = new Int32Array(graph.keys.length);
  let end = 0;
  for (const [node, key] of graph.keys.entries()) {
    for (let i = 0; i < key.length; i += 1) keys[end + i] = key.charCodeAt(i);
    end += key.length;
    keyEnds[node] = end;
    if (node % NODES_PER_SLICE === NODES_PER_SLICE - 1) yield;
  }
  return {
    spec,
    tables: system.tables,
    roots,
    keys,
    keyEnds,
    edges: { firstEdge, events, targets, roundShifts },
    reverseEdges,
    decided,
    reachable,
    ...(reachableIfStopped && { reachableIfStopped }),
  };
}

/** Lists the buffers to transfer. Transferring them makes the source analysis unusable. */
export function listTransferables(packed: PackedAnalysis): ArrayBuffer[] {
  const {
    keys,
    keyEnds,
    edges,
    reverseEdges,
    decided,
    reachable,
    reachableIfStopped = [],
  } = packed;
  const arrays = [...Object.values(edges), ...Object.values(reverseEdges), ...reachableIfStopped];
  return [keys, keyEnds, decided, reachable, ...arrays].map(({ buffer }) => buffer as ArrayBuffer);
}

/** Rebuilds the analysis, preserving all IDs. */
export function* unpackAnalysis(packed: PackedAnalysis): Generator<void, Analysis, void> {
  const { reverseEdges, decided, reachable, reachableIfStopped } = packed;
  const nodeByKey = new Map<string, number>();
  const keys: string[] = [];
  let start = 0;
  for (const end of packed.keyEnds) {
    const key = String.fromCharCode(...packed.keys.subarray(start, end));
    nodeByKey.set(key, keys.push(key) - 1);
    start = end;
    if (keys.length % NODES_PER_SLICE === 0) yield;
  }
  const system = new TransitionSystem(createProtocol(packed.spec), packed.tables);
  const graph = { system, nodeByKey, keys, roots: packed.roots, ...packed.edges };
  return {
    graph,
    reverseEdges,
    decided,
    reachable,
    ...(reachableIfStopped && { reachableIfStopped }),
  };
}
