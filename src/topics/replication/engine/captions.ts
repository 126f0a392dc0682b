import { capitalize } from '#core/format.ts';
import { formatWrites, getCurrentPrimary, getLostIds, getStandbyNoun, subtract } from './state.ts';
import type { ClusterEvent, ClusterState, NodeId } from './types.ts';

/** Names a node with its role: “standby B”, “old primary A”. */
function nameNode(state: ClusterState, id: NodeId): string {
  if (state.nodes[id].role === 'standby') return `${getStandbyNoun(state.config)} ${id}`;
  return `${id === getCurrentPrimary(state) ? '' : 'old '}primary ${id}`;
}

const AWAITED_VERBS = { remote_write: 'receive', on: 'flush', remote_apply: 'apply' } as const;

function describeWrite(state: ClusterState, { node, ids }: ClusterEvent): string {
  const { level, status } = state.writes.at(-1)!;
  const primary = capitalize(nameNode(state, node));
  const standby = getStandbyNoun(state.config);
  if (level === 'off')
    return `${primary} acknowledges ${formatWrites(ids)} before flushing it to its own disk.`;
  if (status === 'ok' || level === 'local') {
    return `${primary} commits ${formatWrites(ids)} without waiting for a ${standby}.`;
  }
  const awaited = state.config.count === 1 ? `one ${standby}` : 'both standbys';
  return `${primary} logs ${formatWrites(ids)}. The commit waits for ${awaited} to ${AWAITED_VERBS[level]} the write.`;
}

function describeShipment(state: ClusterState, { node, ids }: ClusterEvent): string {
  const { log, flushed, applied } = state.nodes[node];
  const standby = capitalize(nameNode(state, node));
  if (applied === log.length)
    return `${standby} receives, flushes and applies ${formatWrites(ids)}.`;
  if (flushed === log.length)
    return `${standby} receives ${formatWrites(ids)} and flushes it to disk.`;
  return `${standby} receives ${formatWrites(ids)}, but only in memory.`;
}

function describeRead(state: ClusterState, { node, ids, mode, result }: ClusterEvent): string {
  const name = nameNode(state, node);
  if (result === 'behind') {
    return `${capitalize(name)} has not applied the client’s last write, so the read with a token must wait.`;
  }
  const read = {
    local: 'A read',
    token: 'The read carries a token, and',
    majority: 'A majority read',
  }[mode!];
  const hiddenIds = subtract(state.nodes[node].log, ids);
  const returned = ids ? `${hiddenIds ? 'only ' : ''}${formatWrites(ids)}` : 'nothing';
  const rows = `${read} ${mode === 'token' ? '' : 'from '}${name} returns ${returned}`;
  if (!hiddenIds) return `${rows}.`;
  const cause =
    mode === 'majority'
      ? `no secondary confirmed ${formatWrites(hiddenIds)}`
      : state.nodes[node].role === 'primary'
        ? `the commit of ${formatWrites(hiddenIds)} is still waiting`
        : `${node} has not applied ${formatWrites(hiddenIds)}`;
  return `${rows}, because ${cause}.`;
}

/** Whether the old primary is running, and still has all the writes that the new one lacks. */
export const keepsLostWrites = (state: ClusterState): boolean =>
  state.nodes.A.isUp && !subtract(getLostIds(state), state.nodes.A.log);

function describePromotion(state: ClusterState, { node }: ClusterEvent): string {
  const promotion = `${capitalize(getStandbyNoun(state.config))} ${node} is promoted to primary`;
  const lostIds = getLostIds(state);
  if (lostIds && keepsLostWrites(state))
    return `${promotion} without ${formatWrites(lostIds)}. Clients now use ${node}, so the copy on A no longer counts.`;
  if (lostIds) return `${promotion}, although its log lacks ${formatWrites(lostIds)}.`;
  if (!state.nodes.A.isUp) return `${promotion}. No committed write is missing from its log.`;
  return state.config.fences
    ? `${promotion}. Old primary A is fenced: no standby can connect to it.`
    : `${promotion}, but old primary A is still running and accepts writes.`;
}

function describeAction(state: ClusterState, event: ClusterEvent): string {
  const { kind, node, ids, primary, result } = event;
  const name = capitalize(nameNode(state, node));
  switch (kind) {
    case 'write':
      return describeWrite(state, event);
    case 'ship':
      return describeShipment(state, event);
    case 'flush':
      return `${name} flushes ${formatWrites(ids)} to disk.`;
    case 'apply':
      return `${name} applies ${formatWrites(ids)} to its tables.${event.committedIds ? '' : ` Reads from ${node} now return the new data.`}`;
    case 'read':
      return describeRead(state, event);
    case 'cancel':
      return `The client cancels the waiting commit of ${formatWrites(ids)}. ${name} reports success, with only a warning.`;
    case 'degrade':
      return `${name} switches to asynchronous replication.`;
    case 'cut':
      return `${name} loses its connection to ${nameNode(state, primary!)}.`;
    case 'crash':
      return ids
        ? `${name} crashes, and loses ${formatWrites(ids)} from its memory.`
        : `${name} crashes. The log on its disk survives.`;
    case 'restart':
      return `${name} restarts with the log from its disk.`;
    case 'promote':
      return describePromotion(state, event);
    case 'follow':
      return result === 'diverged'
        ? `${name} cannot follow ${nameNode(state, primary!)}, because their logs have diverged.`
        : `${name} connects to ${nameNode(state, primary!)} and catches up.`;
    case 'rewind': {
      const verb = state.config.system === 'mongodb' ? 'rolls back' : 'is rewound';
      return `Node ${node} ${verb} to follow primary ${primary}${ids ? `, which erases ${formatWrites(ids)}` : ''}.`;
    }
  }
}

export function caption(state: ClusterState, [event]: readonly ClusterEvent[]): string {
  if (!event) return 'A is the primary, and streams its log to B and C. All three logs are empty.';
  const action = describeAction(state, event);
  if (event.kind === 'write' || !event.committedIds) return action;
  return `${action} The client now sees ${formatWrites(event.committedIds)} as committed.`;
}
