import { capitalize, formatCount } from '#core/format.ts';
import {
  getAcknowledgedIds,
  getCurrentPrimary,
  getLostIds,
  getStandbyNoun,
  getStreamedIds,
  getVisibleIds,
  isDiverged,
  listFollowers,
  nameWrite,
  subtract,
} from '../engine/state.ts';
import {
  type ClusterEvent,
  type ClusterState,
  NODE_IDS,
  type NodeId,
  WRITE_IDS,
} from '../engine/types.ts';

/** What the cluster's picture and its description say about a frame. */

/** Place of a write in a log. Each write has the same column in all rows. */
export interface Cell {
  readonly id: string;
  readonly column: number;
  /** An `awaited` entry is on its way, and a `missing` one is committed but not on the primary. */
  readonly place: 'memory' | 'disk' | 'awaited' | 'missing';
  /** Whether reads return the write; `null` while the node is down. */
  readonly isVisible: boolean | null;
  /** Timeline of an entry after the fork, once the new primary has logged a write; else `null`. */
  readonly timeline: 1 | 2 | null;
}

export interface Row {
  readonly id: NodeId;
  readonly role: string;
  /** Empty if there is nothing to say. */
  readonly status: string;
  readonly cells: readonly Cell[];
}

const hasTwoPrimaries = ({ nodes }: ClusterState): boolean =>
  NODE_IDS.filter((id) => nodes[id].role === 'primary' && nodes[id].isUp).length > 1;

function describeRole(state: ClusterState, id: NodeId): string {
  if (state.nodes[id].role === 'standby') return capitalize(getStandbyNoun(state.config));
  if (!state.fork) return 'Primary';
  return id === state.fork.node ? 'New primary' : 'Old primary';
}

function describeStatus(state: ClusterState, id: NodeId): string {
  const { isUp, role, upstream, log, applied, isDegraded } = state.nodes[id];
  if (!isUp) return 'crashed';
  if (role === 'primary') {
    if (state.config.fences && id !== getCurrentPrimary(state)) return 'fenced';
    if (isDegraded) return 'asynchronous';
    return hasTwoPrimaries(state) ? 'accepts writes' : '';
  }
  if (upstream === null)
    return isDiverged(state, id, getCurrentPrimary(state)) ? 'diverged' : 'disconnected';
  if (hasTwoPrimaries(state)) return `follows ${upstream}`;
  const lag = Math.max(state.nodes[upstream].log.length, log.length) - applied;
  return lag === 0 ? 'up to date' : `${formatCount(lag, 'write')} behind`;
}

function listCells(state: ClusterState, node: NodeId): readonly Cell[] {
  const { fork, writes, config } = state;
  const { log, flushed } = state.nodes[node];
  const hasBranches = config.system === 'postgres' && writes.some((write) => write.node !== 'A');
  return writes.flatMap(({ id, node: origin }, column): readonly Cell[] => {
    const index = log.indexOf(id);
    if (index >= 0) {
      const isVisible = getVisibleIds(state, node)?.includes(id) ?? null;
      const timeline = hasBranches && index >= fork!.length ? (origin === 'A' ? 1 : 2) : null;
      return [{ id, column, place: index < flushed ? 'disk' : 'memory', isVisible, timeline }];
    }
    const gap = { id, column, isVisible: false, timeline: null };
    if (getStreamedIds(state, node).includes(id)) return [{ ...gap, place: 'awaited' }];
    const isMissing = node === getCurrentPrimary(state) && getLostIds(state).includes(id);
    return isMissing ? [{ ...gap, place: 'missing' }] : [];
  });
}

export const listRows = (state: ClusterState): readonly Row[] =>
  NODE_IDS.map((id) => ({
    id,
    role: describeRole(state, id),
    status: describeStatus(state, id),
    cells: listCells(state, id),
  }));

/** A write's status for the client, apart from `lost`, which the client cannot see. */
export interface Receipt {
  readonly id: string;
  readonly outcome: 'committed' | 'waiting' | 'unknown' | 'lost';
}

export const listReceipts = (state: ClusterState): readonly Receipt[] =>
  state.writes.map(({ id, status }) => {
    if (status === 'waiting' || status === 'unknown') return { id, outcome: status };
    return { id, outcome: getLostIds(state).includes(id) ? 'lost' : 'committed' };
  });

/** Says in one or two short lines what the next commit waits for. */
export function describeWait(state: ClusterState): readonly string[] {
  const { level, count, method } = state.config;
  const noun = getStandbyNoun(state.config);
  if (level === 'off') return ['nothing'];
  if (level === 'local' || count === 0 || state.nodes[getCurrentPrimary(state)].isDegraded)
    return [`no ${noun}`];
  const standbys =
    count === 2 ? 'both standbys' : `${method === 'first' ? 'the first' : 'one'} ${noun}`;
  return [
    standbys,
    { remote_write: 'to receive', on: 'to flush', remote_apply: 'to apply' }[level],
  ];
}

/** The main fact of a frame, about some writes at one node. */
export interface Note {
  readonly kind: 'read' | 'lost' | 'only copy' | 'only standby' | 'unconfirmed';
  readonly node: NodeId;
  readonly ids: string;
  readonly lines: readonly [string, string];
  readonly isBad: boolean;
}

function formatIds(ids: string): string {
  if (ids.length === 1) return `order ${nameWrite(ids)}`;
  return ids.length > 2 ? `${ids.length} orders` : [...ids].map(nameWrite).join(' and ');
}

function describeRead({ missedIds }: ClusterState, { node, ids, result }: ClusterEvent): Note {
  const lines =
    result === 'behind'
      ? ([`A read from ${node}`, 'must wait'] as const)
      : ([`Read from ${node}:`, formatIds(ids) || 'nothing'] as const);
  return { kind: 'read', node, ids, lines, isBad: missedIds !== '' };
}

/** Chooses the picture's one note; `null` if no write is read, lost, at risk or stuck. */
export function findNote(state: ClusterState, event: ClusterEvent | undefined): Note | null {
  if (event?.kind === 'read') return describeRead(state, event);
  const { nodes, fork, writes } = state;
  const create = (kind: Note['kind'], node: NodeId, ids: string, lead: string): Note | null =>
    ids ? { kind, node, ids, lines: [lead, formatIds(ids)], isBad: kind === 'lost' } : null;
  const primary = getCurrentPrimary(state);
  const acknowledged = getAcknowledgedIds(state);
  const others = NODE_IDS.filter((id) => id !== primary);
  const copies = others.map((id) => nodes[id].log).join('');
  const [behind, ahead] = others.toSorted((a, b) => nodes[a].log.length - nodes[b].log.length);
  const isChoosing = !fork && !nodes[primary].isUp;
  const stuck = writes.find(
    ({ status, node }) => status === 'waiting' && listFollowers(state, node).length === 0,
  );
  return (
    create('lost', primary, getLostIds(state), `Primary ${primary} lacks`) ??
    create('only copy', primary, subtract(acknowledged, copies), `Only ${primary} has`) ??
    create(
      'only standby',
      ahead!,
      isChoosing ? subtract(acknowledged, nodes[behind!].log) : '',
      `${ahead}, not ${behind}, has`,
    ) ??
    (stuck ? create('unconfirmed', stuck.node, stuck.id, 'Nobody confirms') : null)
  );
}

/** Returns the number of columns left of MongoDB's majority commit point. */
export function getCommitPointColumn(state: ClusterState): number {
  const { log, commitPoint } = state.nodes[getCurrentPrimary(state)];
  return commitPoint === 0 ? 0 : WRITE_IDS.indexOf(log[commitPoint - 1]!) + 1;
}
