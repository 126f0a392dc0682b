import type { Analysis } from '../analysis.ts';
import type { Bit } from '../protocol.ts';

/** A path of graph edges from the initial configuration with these inputs. */
export interface RootPath {
  /** Input bit of each process. */
  readonly inputs: readonly Bit[];
  readonly edges: readonly number[];
  /** Number of target configurations in the whole graph. */
  readonly cases: number;
}

/** Finds the shortest path from any root to a target node; `null` if there is no target. */
export function findShortestPath(
  analysis: Analysis,
  isTarget: (analysis: Analysis, node: number) => boolean,
): RootPath | null {
  const { graph } = analysis;
  let cases = 0;
  for (let node = 0; node < graph.keys.length; node += 1) if (isTarget(analysis, node)) cases += 1;
  if (cases === 0) return null;
  const parents = new Map<number, readonly [from: number, edge: number] | null>();
  for (const { node } of graph.roots.toReversed()) parents.set(node, null);
  for (const [node] of parents) {
    if (isTarget(analysis, node)) {
      const edges: number[] = [];
      let at = node;
      for (let parent = parents.get(at); parent; parent = parents.get(at)) {
        edges.push(parent[1]);
        at = parent[0];
      }
      const { inputs } = graph.roots.find((root) => root.node === at)!;
      return { inputs, edges: edges.reverse(), cases };
    }
    for (let edge = graph.firstEdge[node]!; edge < graph.firstEdge[node + 1]!; edge += 1) {
      const target = graph.targets[edge]!;
      if (!parents.has(target)) parents.set(target, [node, edge]);
    }
  }
  return null;
}
