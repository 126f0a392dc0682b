import { randomUUID } from 'node:crypto';
import { loadReference } from '#core/testing/recorder.ts';
import { applyWrite, evaluate, FREE } from '../../engine/seats.ts';
import type { SyncConfig, Write } from '../../engine/types.ts';
import { type Deployment, Link, type Phone } from './harness.ts';

const { Shape, ShapeStream } = loadReference<{
  ShapeStream: new (options: object) => { lastOffset: string };
  Shape: new (stream: object) => { currentRows: { value: string }[] };
}>('@electric-sql/client').exports;

interface PendingWrite {
  readonly write: Write;
  isSent: boolean;
  /** Offset in the shape log; infinite until the write API has reported it. */
  offset: number;
}

/** Answers a request for the shape log after an offset. The offset -1 asks for the initial rows. */
function createResponse(seats: number, log: readonly Write[], offset: number): Response {
  const rows =
    offset < 0
      ? Array.from({ length: seats }, (_, seat) => ({ seat, value: FREE }))
      : log.slice(offset);
  const operation = offset < 0 ? 'insert' : 'update';
  const messages = rows.map(({ seat, value }) => ({
    key: `${seat}`,
    value: { value },
    headers: { operation },
  }));
  const headers = {
    'electric-handle': 'seats',
    'electric-offset': `${log.length}_0`,
    'electric-cursor': randomUUID(),
    'electric-schema': '{"value":{"type":"text"}}',
    'electric-up-to-date': '',
  };
  return Response.json([...messages, { headers: { control: 'up-to-date' } }], { headers });
}

export function deployElectric({ seats, dropOnAck }: SyncConfig): Deployment {
  const log: Write[] = [];
  /** Functions that answer the long polls that the server holds. */
  const heldPolls = new Map<Link, () => void>();

  function createPhone(): Phone {
    const link = new Link();
    const writes: PendingWrite[] = [];
    /** The client's open request, which the link sends again after a disconnection. */
    let poll = () => {};

    const fetchClient = (url: string) =>
      new Promise<Response>((resolve) => {
        const offset = Number.parseInt(new URL(url).searchParams.get('offset')!, 10);
        function answer(): void {
          const response = createResponse(seats, log, offset);
          heldPolls.delete(link);
          link.down.push(() => resolve(response));
        }
        poll = () => (offset === log.length ? heldPolls.set(link, answer) : answer());
        link.up.push(poll);
      });

    function serveWrite(pending: PendingWrite): void {
      const isNew = !log.includes(pending.write);
      if (isNew) log.push(pending.write);
      link.down.push(() => {
        pending.offset = log.indexOf(pending.write) + 1;
      });
      if (isNew) for (const answer of heldPolls.values()) answer();
    }

    // Only `fetchClient` sees this address. It is unique, because clients share a cache by address.
    const stream = new ShapeStream({ url: `http://localhost/${randomUUID()}`, fetchClient });
    const shape = new Shape(stream);
    const getCursor = () => Number.parseInt(stream.lastOffset, 10);
    const listPending = () =>
      writes.filter(({ offset }) => (dropOnAck ? offset === Infinity : offset > getCursor()));
    const getScreen = () =>
      listPending()
        .map(({ write }) => write)
        .reduce(applyWrite, shape.currentRows.map(({ value }) => value).join(''));

    return {
      link,
      edit: (operation) =>
        writes.push({ write: evaluate(operation, getScreen())!, isSent: false, offset: Infinity }),
      push() {
        const pending = listPending().find(({ isSent }) => !isSent)!;
        pending.isSent = true;
        link.up.push(() => serveWrite(pending));
      },
      offline() {
        heldPolls.delete(link);
        for (const pending of writes) pending.isSent = false;
      },
      online: () => link.up.push(poll),
      observe: () => ({ screen: getScreen(), cursor: getCursor(), pending: listPending().length }),
    };
  }

  return {
    phones: [createPhone(), createPhone()],
    observeServer: () => ({
      server: log.reduce(applyWrite, FREE.repeat(seats)),
      version: log.length,
    }),
  };
}
