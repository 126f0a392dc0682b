import type { Engine } from '#core/engine.ts';
import { assertLegal } from '#core/engine.ts';
import { type Algorithm, type Doc, toKey } from '../algorithm.ts';
import { findBrokenPairs } from '../broken-pairs.ts';
import {
  createNetwork,
  type DeliveryStatus,
  type Message,
  type Replica,
  receive,
} from '../replica.ts';

/**
 * One replica that types nothing and gets a history's operations, each once, in
 * any order, early ones too. Searching it tries every order of delivery.
 */
export interface DeliveryConfig {
  readonly algorithm: Algorithm;
  /** Messages in a causal order. */
  readonly messages: readonly Message[];
}

export interface DeliveryState {
  readonly config: DeliveryConfig;
  readonly replica: Replica;
}

/** Index of the message to deliver. */
export type DeliveryAction = number;

export interface DeliveryEvent {
  readonly kind: DeliveryStatus;
}

function hasArrived({ replica, config }: DeliveryState, index: number): boolean {
  const message = config.messages[index]!;
  const { id } = message.operation;
  return id.counter <= replica.versionVector[id.replica]! || replica.buffered.includes(message);
}

/** The list that the same operations give in the history's own order. */
function getExpectedDoc({ config, replica }: DeliveryState): Doc {
  const { algorithm, messages } = config;
  const applied = messages.filter(
    ({ operation: { id } }) => id.counter <= replica.versionVector[id.replica]!,
  );
  let straight = createNetwork(algorithm, replica.versionVector.length).replicas[0]!;
  for (const message of applied) straight = receive(algorithm, straight, message).replica;
  return straight.doc;
}

const formatDoc = (doc: Doc) =>
  doc.map(({ id, deleted }) => `${toKey(id)}${deleted ? ' deleted' : ''}`).join(', ');

export const deliveryEngine: Engine<DeliveryConfig, DeliveryState, DeliveryAction, DeliveryEvent> =
  {
    init(config) {
      const replicas = config.messages[0]?.dependencies.length ?? 1;
      return { config, replica: createNetwork(config.algorithm, replicas).replicas[0]! };
    },
    enabled: (state) =>
      [...state.config.messages.keys()].filter((index) => !hasArrived(state, index)),
    refusalReason(state, action) {
      if (!state.config.messages[action]) return `There is no message ${action} in this history.`;
      return hasArrived(state, action) ? `Message ${action} has arrived already.` : null;
    },
    step(state, action) {
      assertLegal(deliveryEngine, state, action);
      const { algorithm, messages } = state.config;
      const { replica, delivery } = receive(algorithm, state.replica, messages[action]!);
      return { state: { ...state, replica }, events: [{ kind: delivery }] };
    },
    caption(_, events) {
      const early = events.some(({ kind }) => kind === 'early');
      return early ? 'The operation has arrived early, and waits.' : 'The operation is applied.';
    },
    describe: (_, action) => `Deliver message ${action}`,
    invariants: {
      convergence(state) {
        const [actual, reference] = [
          formatDoc(state.replica.doc),
          formatDoc(getExpectedDoc(state)),
        ];
        return actual === reference
          ? null
          : `The list is ${actual}, and in another order it is ${reference}.`;
      },
      'definition 4'({ replica }) {
        const broken = findBrokenPairs(replica.doc).find(({ unavoidable }) => !unavoidable);
        if (!broken) return null;
        const { condition, first, second } = broken;
        return `${toKey(first)} and ${toKey(second)} ought to be neighbours by condition (${condition}).`;
      },
    },
    markKinds: [],
    markKind: () => null,
    stepSizes: [{ id: 'delivery', label: 'Delivery' }],
    stepSize: () => 0,
  };

/** Returns a key for deduplicating states: version vector, buffered messages and list. */
export function getDeliveryStateKey({ replica }: DeliveryState): string {
  const early = replica.buffered.map(({ operation: { id } }) => toKey(id)).sort();
  return `${replica.versionVector}|${early}|${formatDoc(replica.doc)}`;
}
