import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { loadReference } from '#core/testing/recorder.ts';
import { FREE } from '../../engine/seats.ts';

export interface Patch {
  readonly unit: 'text';
  readonly range: string;
  readonly content: string;
}
type Version = readonly string[];
interface BraidRequest extends IncomingMessage {
  readonly version: Version;
  readonly parents: Version;
  patches(): Promise<readonly { range: string; content_text: string }[]>;
}
interface BraidResponse extends ServerResponse {
  startSubscription(): void;
  sendUpdate(update: object): Promise<void>;
}

const { http_server: braidify } = loadReference<{
  http_server(request: IncomingMessage, response: ServerResponse): void;
}>('braid-http').exports;

export const EMPTY = FREE.repeat(4);

export function applyPatch(text: string, range: string, content: string): string {
  const [start, end] = range.match(/\d+/g)!.map(Number);
  return text.slice(0, start) + content + text.slice(end);
}

export function diff(from: string, to: string): { patches: Patch[] } {
  if (from === to) return { patches: [] };
  let [start, end] = [0, to.length];
  while (from[start] === to[start]) start += 1;
  while (from[end - 1] === to[end - 1]) end -= 1;
  return { patches: [{ unit: 'text', range: `[${start}:${end}]`, content: to.slice(start, end) }] };
}

function formatRequest({ method, url, rawHeaders }: IncomingMessage, body: string): string {
  const lines = rawHeaders.flatMap((name, i) =>
    i % 2 === 0 && name !== 'host' ? `${name}: ${rawHeaders[i + 1]}` : [],
  );
  return [`${method} ${url}`, ...lines, '', body].join('\r\n');
}

/** Stand-in for Simpleton's server on braid-http, in which the last patch to arrive wins. */
export async function startBraidServer() {
  let [text, heads, putCount]: [string, Version, number] = [EMPTY, [], 0];
  let lastRequest = '';
  /** Text of each version, by its names. */
  const texts = new Map([['', EMPTY]]);
  /** Each peer's open response, its text so far, and the version that the peer last had. */
  const subscribers = new Map<string, { response: BraidResponse; stream: string; has: Version }>();

  async function subscribe(peer: string, response: BraidResponse): Promise<void> {
    const subscriber = { response, stream: '', has: heads };
    const write = response.write.bind(response);
    response.write = (chunk: string | Uint8Array) => {
      subscriber.stream += Buffer.from(chunk).toString();
      return write(chunk);
    };
    subscribers.set(peer, subscriber);
    response.startSubscription();
    await response.sendUpdate({ version: heads, parents: [], body: text });
  }

  async function put(peer: string, request: BraidRequest): Promise<void> {
    const { range, content_text: content } = (await request.patches())[0]!;
    const { version, parents } = request;
    lastRequest = formatRequest(request, content);
    texts.set(version.join(), applyPatch(texts.get(parents.join())!, range, content));
    text = applyPatch(text, range, content);
    heads = [...heads.filter((name) => !parents.includes(name)), ...version].toSorted();
    texts.set(heads.join(), text);
    putCount += 1;
    subscribers.get(peer)!.has = version;
    for (const subscriber of subscribers.values()) {
      const patch = diff(texts.get(subscriber.has.join())!, text);
      await subscriber.response.sendUpdate({ version: heads, parents: subscriber.has, ...patch });
      subscriber.has = heads;
    }
  }

  const server = createServer(async (request, response) => {
    braidify(request, response);
    const peer = String(request.headers.peer);
    lastRequest = formatRequest(request, '');
    if (request.method === 'GET') return subscribe(peer, response as BraidResponse);
    await put(peer, request as BraidRequest);
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');

  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}/seats`,
    getLastRequest: () => lastRequest,
    /** Returns what has been written into a peer's open response since the last call. */
    takeStream(peer: string): string {
      const subscriber = subscribers.get(peer);
      const stream = subscriber?.stream ?? '';
      if (subscriber) subscriber.stream = '';
      return stream;
    },
    observe: () => ({ server: text, version: putCount }),
    close: () => server.close().closeAllConnections(),
  };
}
