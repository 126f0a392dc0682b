import { loadReference } from '#core/testing/recorder.ts';
import { FREE, LETTERS } from '../../engine/seats.ts';
import type { SyncConfig } from '../../engine/types.ts';
import { applyBooking, type Booking, createBooking } from './booking.ts';
import { type Deployment, Link, type Phone } from './harness.ts';
import { StreamedLog } from './streamed-log.ts';

interface StoreEvent {
  readonly args: Booking;
  toGlobal(): object;
}
interface State {
  readonly pending: StoreEvent[];
  readonly upstreamHead: { global: number };
  readonly localHead: object;
}

const { SyncState, validatePushPayload } = loadReference<{
  SyncState: { SyncState: new (state: State) => State; merge(options: object): unknown };
  validatePushPayload(batch: object[], head: number): unknown;
}>('@livestore/common').exports;
const { EventSequenceNumber, LiveStoreEvent } = loadReference<{
  EventSequenceNumber: { Client: { ROOT: { global: number }; nextPair(options: object): object } };
  LiveStoreEvent: {
    Client: { EncodedWithMeta: new (fields: object) => StoreEvent; isEqualEncoded: unknown };
  };
}>('@livestore/common', '/schema').exports;
const { Effect } = loadReference<{
  Effect: { runSync<Result>(effect: unknown): Result; isSuccess(effect: unknown): unknown };
}>('effect').exports;
const { ROOT, nextPair } = EventSequenceNumber.Client;
const { EncodedWithMeta, isEqualEncoded } = LiveStoreEvent.Client;

function merge(syncState: State, kind: 'local-push' | 'upstream-advance', newEvents: StoreEvent[]) {
  const payload = { _tag: kind, newEvents };
  const options = { syncState, payload, isClientEvent: () => false, isEqualEvent: isEqualEncoded };
  return Effect.runSync<{ newSyncState: State }>(SyncState.merge(options)).newSyncState;
}

export function deployLiveStore(config: SyncConfig): Deployment {
  const log = new StreamedLog<StoreEvent>();
  const materialize = (events: StoreEvent[]) =>
    events.map(({ args }) => args).reduce(applyBooking, FREE.repeat(config.seats));

  function servePush(link: Link, events: StoreEvent[]): void {
    const validation = validatePushPayload(
      events.map((event) => event.toGlobal()),
      log.entries.length,
    );
    log.answerPush(link, Effect.runSync(Effect.isSuccess(validation)) ? events : []);
  }

  function createPhone(clientId: string): Phone {
    const link = new Link();
    const confirmed: StoreEvent[] = [];
    let state = new SyncState.SyncState({ pending: [], upstreamHead: ROOT, localHead: ROOT });
    const getScreen = () => materialize([...confirmed, ...state.pending]);
    const online = () =>
      log.subscribe(link, state.upstreamHead.global, (events) => {
        confirmed.push(...events);
        state = merge(state, 'upstream-advance', events);
      });
    online();
    return {
      link,
      online,
      offline: () => log.unsubscribe(link),
      edit(operation) {
        const event = new EncodedWithMeta({
          ...nextPair({ seqNum: state.localHead, isClient: false }),
          name: 'booking',
          args: createBooking(config, operation, getScreen()),
          clientId,
          sessionId: clientId,
        });
        state = merge(state, 'local-push', [event]);
      },
      push() {
        const { pending } = state;
        link.up.push(() => servePush(link, pending));
      },
      observe: () => ({
        screen: getScreen(),
        cursor: state.upstreamHead.global,
        pending: state.pending.length,
      }),
    };
  }

  return {
    phones: LETTERS.map(createPhone),
    observeServer: () => ({ server: materialize(log.entries), version: log.entries.length }),
  };
}
