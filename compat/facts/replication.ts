import type { LatencyState } from '#topics/replication/engine/latency.ts';
import type { ClusterState } from '#topics/replication/engine/types.ts';

/** The role and log of each node, the status of each write, and the results of reads. */
export function replicationFacts(state: ClusterState | LatencyState): unknown {
  if ('mode' in state) {
    const { mode, delayMs, toleranceMs } = state;
    return { mode, delayMs, toleranceMs };
  }
  const { nodes, writes, readIds, missedIds } = state;
  return {
    nodes: [nodes.A, nodes.B, nodes.C].map(
      ({ role, isUp, timeline, log, flushed, applied, upstream }) =>
        `${role} ${isUp ? 'up' : 'down'} ${timeline} ${log} ${flushed}/${applied} ${upstream}`,
    ),
    writes: writes.map(({ id, node, level, status }) => `${id} ${node} ${level} ${status}`),
    read: readIds,
    missed: missedIds,
  };
}
