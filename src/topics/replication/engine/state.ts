import { formatList } from '#core/format.ts';
import {
  type ClusterConfig,
  type ClusterNode,
  type ClusterState,
  NODE_IDS,
  type NodeId,
  WRITE_IDS,
  type WriteStatus,
} from './types.ts';

/** PostgreSQL's defaults, and a failover without any check. */
export const DEFAULT_CONFIG: ClusterConfig = {
  system: 'postgres',
  count: 0,
  method: 'any',
  promotes: 'any',
  fences: false,
  level: 'on',
};

export function createCluster(config: ClusterConfig): ClusterState {
  const standby: ClusterNode = {
    role: 'standby',
    isUp: true,
    timeline: 1,
    log: '',
    flushed: 0,
    applied: 0,
    upstream: 'A',
    isDegraded: false,
    commitPoint: 0,
  };
  const nodes = {
    A: { ...standby, role: 'primary', upstream: null },
    B: standby,
    C: standby,
  } as const;
  return {
    config,
    nodes,
    writes: [],
    fork: null,
    hasSkippedWait: false,
    readIds: '',
    missedIds: '',
  };
}

export const updateNode = (
  state: ClusterState,
  id: NodeId,
  change: Partial<ClusterNode>,
): ClusterState => ({
  ...state,
  nodes: { ...state.nodes, [id]: { ...state.nodes[id], ...change } },
});

/** Returns the writes of `ids` that are not in `others`. */
export const subtract = (ids: string, others: string): string =>
  [...ids].filter((id) => !others.includes(id)).join('');

/** Returns the name that readers see for a write's ID: “#1” for `a`. Letters would suggest nodes. */
export const nameWrite = (id: string): string => `#${WRITE_IDS.indexOf(id) + 1}`;

/** Formats writes as “write #1” or “writes #1 and #2”. */
export const formatWrites = (ids: string): string =>
  `${ids.length === 1 ? 'write' : 'writes'} ${formatList([...ids].map(nameWrite))}`;

export const getCurrentPrimary = ({ fork }: ClusterState): NodeId => fork?.node ?? 'A';

export const listFollowers = ({ nodes }: ClusterState, primary: NodeId): readonly NodeId[] =>
  NODE_IDS.filter((id) => nodes[id].upstream === primary);

export const getIdsWithStatus = ({ writes }: ClusterState, ...statuses: WriteStatus[]): string =>
  writes.reduce((ids, { id, status }) => (statuses.includes(status) ? ids + id : ids), '');

export const getAcknowledgedIds = (state: ClusterState): string =>
  getIdsWithStatus(state, 'ok', 'warned');

/** Returns the acknowledged writes that the current primary's log lacks. */
export const getLostIds = (state: ClusterState): string =>
  subtract(getAcknowledgedIds(state), state.nodes[getCurrentPrimary(state)].log);

/** Returns the writes that a local read at a node returns; `null` if the node is down. */
export function getVisibleIds(state: ClusterState, id: NodeId): string | null {
  const { isUp, role, log, applied } = state.nodes[id];
  if (!isUp) return null;
  if (role === 'standby') return log.slice(0, applied);
  if (state.config.system !== 'postgres') return log;
  const hidden = state.writes.filter(({ node, status }) => node === id && status === 'waiting');
  return subtract(log, hidden.map((write) => write.id).join(''));
}

/** Returns the writes that are on their way to a standby, oldest first. Only flushed ones are sent. */
export function getStreamedIds({ nodes }: ClusterState, id: NodeId): string {
  const { upstream, log } = nodes[id];
  return upstream ? nodes[upstream].log.slice(log.length, nodes[upstream].flushed) : '';
}

/** Returns the next write that a standby can receive; `null` if there is none. */
export const getNextEntry = (state: ClusterState, id: NodeId): string | null =>
  getStreamedIds(state, id)[0] ?? null;

/** Whether a standby's log is on a branch of history that the primary's log does not continue. */
export function isDiverged({ nodes, fork }: ClusterState, id: NodeId, primary: NodeId): boolean {
  const { timeline, log } = nodes[id];
  if (timeline === nodes[primary].timeline) return false;
  return timeline > nodes[primary].timeline || log.length > fork!.length;
}

/** Returns the product's word for a node that follows the primary. */
export const getStandbyNoun = ({ system }: ClusterConfig): string =>
  ({ postgres: 'standby', redis: 'replica', mongodb: 'secondary' })[system];
