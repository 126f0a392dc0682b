import { loadReference } from '#core/testing/recorder.ts';
import { FREE } from '../../engine/seats.ts';
import type { SyncConfig, Table } from '../../engine/types.ts';
import { applyBooking } from './booking.ts';
import { createConvexServer, type Mutation } from './convex-server.ts';
import { type Deployment, Link, type Phone } from './harness.ts';

interface LocalStore {
  getQuery(name: string, args: object): Table | undefined;
  setQuery(name: string, args: object, value: Table): void;
}
interface Client {
  /** Private; used to skip the delay before a reconnection. */
  readonly webSocketManager: { tryReconnectImmediately(): void };
  subscribe(name: string): void;
  mutation(
    name: string,
    args: object,
    options: { optimisticUpdate(store: LocalStore): void },
  ): Promise<unknown>;
  localQueryResult(name: string): Table | undefined;
  addOnTransitionHandler(
    handle: (transition: {
      timestamp: object;
      reflectedMutations: { requestId: number }[];
    }) => void,
  ): void;
  connectionState(): { inflightMutations: number };
  close(): Promise<void>;
}

const { BaseConvexClient } = loadReference<{
  BaseConvexClient: new (address: string, onTransition: () => void, options: object) => Client;
}>('convex', '/browser').exports;
const QUERY = 'seats:list';
/** Screen of a phone whose query has no result yet. */
const NO_RESULT = FREE.repeat(4);

function createPhone(server: ReturnType<typeof createConvexServer>, isOnline: boolean): Phone {
  const link = new Link();
  let socket: Socket;
  let cursor = 0;
  const completedIds = new Set<number>();

  /** Replaces the WebSocket. A sent mutation waits in `buffer` until the history pushes it. */
  class Socket {
    onopen = () => {};
    onclose = (_: object) => {};
    onmessage = (_: object) => {};
    readonly buffer: Mutation[] = [];
    readonly session = server.connect((message) =>
      link.down.push(() => this.onmessage({ data: JSON.stringify(message) })),
    );

    constructor() {
      socket = this;
    }

    send(text: string): void {
      const message: Mutation | { type: 'ModifyQuerySet' | 'Connect' } = JSON.parse(text);
      if (message.type === 'ModifyQuerySet') link.up.push(this.session.subscribe);
      if (message.type === 'Mutation') this.buffer.push(message);
    }

    close(): void {
      this.session.close();
      this.onclose({ code: 1000 });
    }
  }

  const options = { webSocketConstructor: Socket, logger: false, unsavedChangesWarning: false };
  const client = new BaseConvexClient('http://localhost', () => {}, options);
  client.addOnTransitionHandler(({ timestamp, reflectedMutations }) => {
    for (const { requestId } of reflectedMutations) completedIds.add(requestId);
    // The timestamp is 0 from a reconnection until the server's first transition.
    cursor = Math.max(cursor, Number(timestamp));
  });
  client.subscribe(QUERY);
  const online = () => socket.onopen();
  link.isOnline = isOnline;
  if (isOnline) online();

  return {
    link,
    online,
    offline() {
      socket.close();
      client.webSocketManager.tryReconnectImmediately();
    },
    edit(operation) {
      void client.mutation('seats:book', operation, {
        optimisticUpdate: (store) =>
          store.setQuery(
            QUERY,
            {},
            applyBooking(store.getQuery(QUERY, {}) ?? NO_RESULT, operation),
          ),
      });
    },
    push() {
      // A resent mutation may have completed while it waited. The histories do not push it.
      while (completedIds.has(socket.buffer[0]!.requestId)) socket.buffer.shift();
      const mutation = socket.buffer.shift()!;
      link.up.push(() => socket.session.begin(mutation));
    },
    run: () => socket.session.run(),
    commit: () => socket.session.commit(),
    observe: () => ({
      screen: client.localQueryResult(QUERY) ?? NO_RESULT,
      cursor,
      pending: client.connectionState().inflightMutations,
    }),
    close: () => void client.close(),
  };
}

export function deployConvex(config: SyncConfig): Deployment {
  const server = createConvexServer(config);
  const phones = [createPhone(server, true), createPhone(server, config.variant !== 'workers')];
  return { phones, observeServer: server.observe };
}
