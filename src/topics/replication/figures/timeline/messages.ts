import type { SendEvent, Series, TraceEvent } from '#player/views/timeline/source.ts';
import { listConfirmingStandbys } from '../../engine/commits.ts';
import { formatWrites, getStreamedIds, nameWrite, subtract } from '../../engine/state.ts';
import { type ClusterEvent, type ClusterState, NODE_IDS, type NodeId } from '../../engine/types.ts';

export const CLIENT = 'Client';

const WRITE: Series = { token: 'c', noun: 'write' };
const READ: Series = { token: 'b', noun: 'read' };
const LOG: Series = { token: 'a', noun: 'log stream' };

/** Formats writes for a label: “#1”, “#1, #2” or “4 writes”. */
export const abbreviateWrites = (ids: string): string =>
  ids.length > 3 ? `${ids.length} writes` : [...ids].map(nameWrite).join(', ');

/** Traces a message that arrives in the step that sends it, as all but streamed entries do. */
const sendAtOnce = (
  from: string,
  to: string,
  message: Pick<SendEvent, 'label' | 'description' | 'colour' | 'tone'>,
): readonly TraceEvent[] => [
  { kind: 'send', id: 'immediate', from, to, ...message },
  { kind: 'receive', id: 'immediate' },
];

const nameEntries = (ids: string) => ({
  label: `log ${abbreviateWrites(ids)}`,
  description: `the log ${ids.length > 1 ? 'entries' : 'entry'} of ${formatWrites(ids)}`,
  colour: LOG,
});

function traceRead(state: ClusterState, event: ClusterEvent): readonly TraceEvent[] {
  const { node, ids, mode, result } = event;
  const name = mode === 'local' ? 'read' : `${mode} read`;
  const request = { description: `a ${name}`, colour: READ };
  if (result === 'behind') return sendAtOnce(CLIENT, node, { ...request, label: 'read waits' });
  return [
    ...sendAtOnce(CLIENT, node, { ...request, label: null }),
    ...sendAtOnce(node, CLIENT, {
      // A flag names what a stale read has missed.
      label: state.missedIds ? null : `reads ${abbreviateWrites(ids) || 'nothing'}`,
      description: ids ? `a result with ${formatWrites(ids)}` : 'an empty result',
      colour: READ,
      tone: 'reply',
    }),
  ];
}

/** Traces the messages of the action itself. */
function traceAction(
  before: ClusterState,
  state: ClusterState,
  event: ClusterEvent,
): readonly TraceEvent[] {
  const { kind, node, ids, primary, result } = event;
  if (kind === 'read') return traceRead(state, event);
  if (kind === 'write') {
    const description = formatWrites(ids);
    return sendAtOnce(CLIENT, node, { label: description, description, colour: WRITE });
  }
  if (kind === 'cancel') {
    const description = `a request to cancel ${formatWrites(ids)}`;
    return sendAtOnce(CLIENT, node, {
      label: `cancel ${nameWrite(ids)}`,
      description,
      colour: WRITE,
    });
  }
  if (kind !== 'follow' && kind !== 'rewind') return [];
  if (result === 'diverged') {
    const refusal = { label: 'diverged', description: 'a refusal (diverged logs)' };
    return sendAtOnce(primary!, node, { ...refusal, colour: LOG, tone: 'refusal' });
  }
  const copiedIds = subtract(state.nodes[node].log, before.nodes[node].log);
  return copiedIds ? sendAtOnce(primary!, node, nameEntries(copiedIds)) : [];
}

/** An entry is in flight from the primary's flush until it arrives or its connection ends. */
function traceStream(
  before: ClusterState,
  state: ClusterState,
  { kind }: ClusterEvent,
  to: NodeId,
): readonly TraceEvent[] {
  const [oldIds, ids] = [getStreamedIds(before, to), getStreamedIds(state, to)];
  const from = state.nodes[to].upstream!;
  return [
    ...[...subtract(oldIds, ids)].map(
      (id): TraceEvent => ({ kind: kind === 'ship' ? 'receive' : 'lose', id: `${id} ${to}` }),
    ),
    ...[...subtract(ids, oldIds)].map(
      (id): TraceEvent => ({ kind: 'send', id: `${id} ${to}`, from, to, ...nameEntries(id) }),
    ),
  ];
}

/** Traces the standbys' replies that a commit was waiting for, and the response to the client. */
function traceCommits(before: ClusterState, state: ClusterState): readonly TraceEvent[] {
  return state.writes.flatMap((write, i) => {
    if ((before.writes[i]?.status ?? 'waiting') !== 'waiting') return [];
    const { id, node, status } = write;
    const earlier = listConfirmingStandbys(before, write);
    const confirmations = listConfirmingStandbys(state, write)
      .filter((standby) => !earlier.includes(standby))
      .flatMap((standby) =>
        sendAtOnce(standby, node, {
          label: `${standby} has ${nameWrite(id)}`,
          description: `a confirmation of ${formatWrites(id)}`,
          colour: LOG,
          tone: 'reply',
        }),
      );
    if (status === 'waiting' || status === 'unknown') return confirmations;
    const description = `the acknowledgement of ${formatWrites(id)}`;
    const response = { label: null, description, colour: WRITE, tone: 'reply' } as const;
    return [...confirmations, ...sendAtOnce(node, CLIENT, response)];
  });
}

export const traceMessages = (
  before: ClusterState,
  state: ClusterState,
  event: ClusterEvent,
): readonly TraceEvent[] => [
  ...traceAction(before, state, event),
  ...NODE_IDS.flatMap((id) => traceStream(before, state, event, id)),
  ...traceCommits(before, state),
];
