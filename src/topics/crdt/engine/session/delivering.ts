import { type DeliveryStatus, type Network, receive, send } from '../replica.ts';
import { startMerge } from './editing.ts';
import { createAlgorithmMerge, isSettled } from './merge.ts';
import {
  findMessage,
  getCharacter,
  getReplica,
  getReplicaIndex,
  idToRef,
  listUndelivered,
  refToId,
} from './references.ts';
import type {
  AlgorithmMerge,
  MergeProgress,
  OperationRef,
  SessionEvent,
  SessionState,
} from './types.ts';

interface SessionStep {
  readonly state: SessionState;
  readonly events: readonly SessionEvent[];
}

const APPLIED_EVENT_KINDS = { insert: 'arrive', delete: 'removed', restore: 'restored' } as const;

/** Delivers the first operation that `from` has and `to` lacks. */
export function deliverNext(state: SessionState, from: number, to: number): SessionStep {
  const message = listUndelivered(state, from, to)[0]!;
  return deliver(state, from, to, idToRef(state, message.operation.id));
}

/**
 * Delivers in one step all operations that `to` lacks; or those up to `last`, if the receiver
 * edited before the rest arrived.
 */
export function deliverAll(
  state: SessionState,
  from: number,
  to: number,
  last?: OperationRef,
): SessionStep {
  const [sender, receiver] = [getReplicaIndex(state, from), getReplicaIndex(state, to)];
  const id = last && refToId(state, last);
  const networks = state.networks.map((network) => send(network, sender, receiver, id));
  // The operations after `last` may all have been waiting in the receiver's buffer.
  const isDrained =
    !last ||
    (getReplica(state, 0, to).buffered.length > 0 &&
      listUndelivered({ ...state, networks }, from, to).length === 0);
  const after: SessionState = {
    ...state,
    networks,
    focusedAuthor: to,
    queue: isDrained ? state.queue.filter(([a, b]) => a !== from || b !== to) : state.queue,
    history: [...state.history, { type: 'deliver', from, to, ...(last && { which: last }) }],
  };
  const count = getReplica(after, 0, to).log.length - getReplica(state, 0, to).log.length;
  return { state: after, events: [{ kind: 'delivered', from, to, count }] };
}

/** Delivers one named operation, which may be early or a duplicate. `isAlone` omits the beats. */
export function deliver(
  state: SessionState,
  from: number,
  to: number,
  ref: OperationRef,
  isAlone = false,
): SessionStep {
  const deliveries: DeliveryStatus[] = [];
  const algorithmMerges: AlgorithmMerge[] = [];
  const networks = state.networks.map((network, algorithm): Network => {
    const message = findMessage(state, algorithm, from, ref)!;
    const { doc } = getReplica(state, algorithm, to);
    const { replica, delivery } = receive(
      network.algorithm,
      getReplica(state, algorithm, to),
      message,
    );
    const { operation } = message;
    deliveries.push(delivery);
    if (!isAlone && delivery === 'applied' && operation.kind === 'insert') {
      algorithmMerges.push(
        createAlgorithmMerge(network.algorithm, doc, operation, state.config.detail),
      );
    }
    return { ...network, replicas: network.replicas.with(getReplicaIndex(state, to), replica) };
  });
  const { operation } = findMessage(state, 0, from, ref)!;
  const value = getCharacter(getReplica(state, 0, from).doc, operation);
  const merging =
    algorithmMerges.length > 0
      ? startMerge(from, to, operation.id, value, algorithmMerges, state.config.featured)
      : null;
  const after: SessionState = {
    ...state,
    networks,
    merging,
    focusedAuthor: to,
    history: [
      ...state.history,
      { type: 'deliver', from, to, which: ref, ...(isAlone && { alone: true }) },
    ],
  };
  const kind = deliveries[0] === 'applied' ? APPLIED_EVENT_KINDS[operation.kind] : deliveries[0]!;
  const done = !merging || merging.beatCount === 1;
  const { state: queued, events } = dequeueIfDrained(after, from, to, done);
  const merge: readonly SessionEvent[] = merging ? [{ kind: 'merge', settled: done }] : [];
  const releasedCount =
    getReplica(state, 0, to).buffered.length - getReplica(after, 0, to).buffered.length;
  const released = isAlone && releasedCount > 0 && { releasedCount };
  return { state: queued, events: [{ kind, from, to, value, ...released }, ...merge, ...events] };
}

/** Removes a direction from the queue once all its operations are delivered and merged. */
function dequeueIfDrained(
  state: SessionState,
  from: number,
  to: number,
  done: boolean,
): SessionStep {
  const at = state.queue.findIndex(([a, b]) => a === from && b === to);
  if (!done || at < 0 || listUndelivered(state, from, to).length > 0) return { state, events: [] };
  return {
    state: { ...state, queue: state.queue.toSpliced(at, 1) },
    events: [{ kind: 'delivered', from, to }],
  };
}

const getFeaturedMerges = (
  { config }: SessionState,
  { algorithmMerges }: MergeProgress,
): readonly AlgorithmMerge[] => algorithmMerges.slice(0, config.featured);

/** Advances the current merge by one beat. */
export function advanceMerge(state: SessionState): SessionStep {
  const { merging } = state;
  const moved: MergeProgress = { ...merging!, beat: merging!.beat + 1 };
  const done = moved.beat === moved.beatCount - 1;
  const after: SessionState = { ...state, merging: moved };
  const { state: queued, events } = dequeueIfDrained(after, moved.from, moved.to, done);
  const settled =
    done || getFeaturedMerges(state, moved).every((part) => isSettled(part, moved.beat));
  return { state: queued, events: [{ kind: 'merge', settled }, ...events] };
}
