import { loadReference } from '#core/testing/recorder.ts';
import { applyWrite, evaluate, LETTERS } from '../../engine/seats.ts';
import { applyPatch, diff, EMPTY, startBraidServer } from './braid-server.ts';
import { type Deployment, Link, type Phone, settle } from './harness.ts';

interface Update {
  readonly version: string[];
  readonly parents: string[];
  readonly body_text?: string;
  readonly patches?: readonly { range: string; content_text: string }[];
}
interface BraidResponse extends Response {
  subscribe(receive: (update: Update) => void, onError: () => void): void;
}
type BraidServer = Awaited<ReturnType<typeof startBraidServer>>;

const { fetch: braidFetch } = loadReference<{
  fetch(url: string, options: object): Promise<BraidResponse>;
}>('braid-http').exports;

function formatHead({ status, headers }: Response): string {
  const lines = [...headers].flatMap(([name, value]) =>
    name === 'date' ? [] : `${name}: ${value}`,
  );
  return [`HTTP/1.1 ${status}`, ...lines].join('\r\n');
}

/** Our own Simpleton client on braid-http. It accepts an update whose parents are its version. */
function createPhone(peer: string, server: BraidServer, messages: string[]): Phone {
  const link = new Link();
  const options = { peer, headers: { 'Merge-Type': 'simpleton' }, multiplex: false };
  const unsent: object[] = [];
  let [text, version]: [string, string[]] = [EMPTY, []];
  let [cursor, editCount, pending] = [0, 0, 0];

  function receive(update: Update): void {
    const putCount = server.observe().version;
    link.down.push(() => {
      if (update.parents.join() !== version.join()) return;
      if (!update.patches) text = update.body_text!;
      for (const patch of update.patches ?? [])
        text = applyPatch(text, patch.range, patch.content_text);
      [version, cursor, pending] = [update.version, putCount, 0];
    });
  }

  async function subscribe(): Promise<void> {
    const response = await braidFetch(server.url, { ...options, subscribe: true });
    response.subscribe(receive, () => {});
    messages.push(
      server.getLastRequest(),
      `${formatHead(response)}\r\n\r\n${server.takeStream(peer)}`,
    );
    await settle();
  }

  async function put(change: object): Promise<void> {
    link.down.push(() => {});
    const response = await braidFetch(server.url, { ...options, method: 'PUT', ...change });
    const streams = LETTERS.map((each) => server.takeStream(each)).filter(Boolean);
    messages.push(server.getLastRequest(), `${formatHead(response)}\r\n\r\n`, ...streams);
    await settle();
  }

  return {
    link,
    online: () => link.up.push(subscribe),
    offline: () => {},
    edit(operation) {
      const edited = applyWrite(text, evaluate(operation, text));
      editCount += 1;
      const change = { version: [`${peer}${editCount}`], parents: version, ...diff(text, edited) };
      unsent.push(change);
      [text, version, pending] = [edited, change.version, pending + 1];
    },
    push() {
      const change = unsent.shift()!;
      link.up.push(() => put(change));
    },
    observe: () => ({ screen: text, cursor, pending }),
  };
}

/** Starts a server and two phones, of which Ada's has subscribed. A history must not disconnect. */
export async function deployBraid(messages: string[]): Promise<Deployment> {
  const server = await startBraidServer();
  const [ada, ben] = LETTERS.map((peer) => createPhone(peer, server, messages)) as [Phone, Phone];
  ada.online();
  await ada.link.up.shift()!();
  messages.length = 0;
  ben.link.isOnline = false;
  return { phones: [ada, ben], observeServer: server.observe, close: server.close };
}
