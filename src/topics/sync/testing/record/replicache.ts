import { randomUUID } from 'node:crypto';
import { loadReference } from '#core/testing/recorder.ts';
import { FREE } from '../../engine/seats.ts';
import type { SyncConfig, Table } from '../../engine/types.ts';
import { applyBooking, type Booking, createBooking } from './booking.ts';
import { type Deployment, Link, type Phone } from './harness.ts';

interface Transaction {
  get<Value>(key: string): Promise<Value>;
  set(key: string, value: unknown): Promise<void>;
}
interface Client {
  readonly clientID: string;
  readonly mutate: { book(booking: Booking): Promise<void> };
  query<Value>(read: (transaction: Transaction) => Promise<Value>): Promise<Value>;
  push(options: { now: true }): Promise<void>;
  pull(options: { now: true }): Promise<void>;
  experimentalPendingMutations(): Promise<unknown[]>;
  close(): Promise<void>;
}
interface Push {
  readonly mutations: readonly { id: number; args: Booking }[];
}

const { Replicache } = loadReference<{ Replicache: new (options: object) => Client }>(
  'replicache',
).exports;
const httpRequestInfo = { httpStatusCode: 200, errorMessage: '' };

async function book(transaction: Transaction, booking: Booking): Promise<void> {
  await transaction.set('table', applyBooking(await transaction.get('table'), booking));
}

export function deployReplicache(config: SyncConfig): Deployment {
  const server = { table: FREE.repeat(config.seats), version: 0 };
  const phones = [createPhone(), createPhone()];

  function createPhone(): Phone & { poke(): void } {
    const link = new Link();
    /** Functions that end the requests in flight. */
    const requests = new Map<'push' | 'pull', (result: object) => void>();
    let mayPush = false;
    let lastMutationId = 0;

    function send(kind: 'push' | 'pull', serve: () => void): Promise<object> {
      link.up.push(serve);
      return new Promise((resolve) => requests.set(kind, resolve));
    }

    /** A lost request ends without a response, so that the client does not retry on a timer. */
    function finish(kind: 'push' | 'pull', response?: object): void {
      requests.get(kind)!({ httpRequestInfo, response });
      requests.delete(kind);
    }

    function servePush({ mutations }: Push): void {
      const fresh = mutations.filter(({ id }) => !config.dedupe || id > lastMutationId);
      for (const { id, args } of fresh) {
        server.table = applyBooking(server.table, args);
        server.version += 1;
        lastMutationId = Math.max(lastMutationId, id);
      }
      link.down.push(() => finish('push'));
      if (fresh.length > 0) for (const phone of phones) phone.poke();
    }

    function servePull(cookie: number | null): void {
      const isCurrent = cookie === server.version;
      const response = {
        cookie: server.version,
        lastMutationIDChanges: isCurrent ? {} : { [client.clientID]: lastMutationId },
        patch: isCurrent
          ? []
          : Object.entries(server).map(([key, value]) => ({ op: 'put', key, value })),
      };
      link.down.push(() => finish('pull', response));
    }

    const client = new Replicache({
      name: randomUUID(),
      kvStore: 'mem',
      logLevel: 'error',
      pullInterval: null,
      pushDelay: 0,
      requestOptions: { minDelayMs: 0, maxDelayMs: 0 },
      mutators: { book },
      puller: ({ cookie }: { cookie: number | null }) => send('pull', () => servePull(cookie)),
      async pusher(push: Push) {
        // The history decides when to push, so the client's automatic pushes are lost.
        if (!mayPush) return { httpRequestInfo };
        mayPush = false;
        return send('push', () => servePush(push));
      },
    });
    const read = <Value>(key: string) => client.query((transaction) => transaction.get<Value>(key));

    function pull(): void {
      if (!requests.has('pull')) void client.pull({ now: true });
    }

    return {
      link,
      edit: async (operation) =>
        client.mutate.book(createBooking(config, operation, await read('table'))),
      push() {
        mayPush = true;
        void client.push({ now: true });
      },
      poke() {
        if (link.isOnline) link.down.push(pull);
      },
      offline() {
        for (const kind of requests.keys()) finish(kind);
      },
      online: pull,
      observe: async () => ({
        screen: await read<Table>('table'),
        cursor: await read<number>('version'),
        pending: (await client.experimentalPendingMutations()).length,
      }),
      close: () => client.close(),
    };
  }

  return { phones, observeServer: () => ({ server: server.table, version: server.version }) };
}
