import { createSocket, type RemoteInfo } from 'node:dgram';
import { connect } from 'node:net';
import { createInterface } from 'node:readline';

/**
 * Peer on a real socket, controlled by lines of JSON on standard input and output: `node peer.ts IP
 * PORT`. Discovers its reflexive addresses and punches holes like the engine's peer.
 */
interface Endpoint {
  readonly ip: string;
  readonly port: number;
}
type PeerCommand =
  | { readonly do: 'ask'; readonly servers: readonly Endpoint[] }
  /** The test of RFC 3489 §10.1, with a server and its other address and port. */
  | { readonly do: 'classify'; readonly server: Endpoint; readonly other: Endpoint }
  /** TCP simultaneous open, from the same local port. */
  | {
      readonly do: 'call';
      readonly to: Endpoint;
      readonly waits: number;
      readonly rounds: number;
      readonly interval: number;
    }
  | {
      readonly do: 'probe';
      readonly to: readonly Endpoint[];
      /** Time to live of the first round; `null` for the default. */
      readonly ttl: number | null;
      readonly waits: number;
      readonly rounds: number;
      readonly interval: number;
    };

const [ip = '0.0.0.0', port = '0'] = process.argv.slice(2);
const socket = createSocket('udp4');
const seen: string[] = [];
let answered: Endpoint | null = null;
let data: Endpoint | null = null;

const reply = (message: unknown) => process.stdout.write(`${JSON.stringify(message)}\n`);
const send = (text: string, to: Endpoint) => socket.send(text, to.port, to.ip);
const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

socket.on('message', (message: Buffer, { address, port: from }: RemoteInfo) => {
  const text = message.toString();
  const at = { ip: address, port: from };
  if (text.startsWith('seen ')) seen.push(text.slice(5));
  else if (text === 'probe') send('answer', at);
  else if (text === 'answer' && !answered) {
    answered = at;
    send('data', at);
  } else if (text === 'data') data ??= at;
});
// ICMP errors for dropped probes are expected.
socket.on('error', () => {});

async function discoverAddresses(servers: readonly Endpoint[]): Promise<void> {
  seen.length = 0;
  for (const server of servers) {
    const before = seen.length;
    send('here', server);
    for (let waited = 0; waited < 20 && seen.length === before; waited += 1) await pause(10);
    if (seen.length === before) seen.push('');
  }
  reply({ seen });
}

/** Requests this socket's reflexive address from a server; `null` after a time-out. */
async function requestBinding(
  changeRequest: 'here' | 'port' | 'both',
  server: Endpoint,
): Promise<string | null> {
  seen.length = 0;
  send(changeRequest, server);
  for (let waited = 0; waited < 40 && seen.length === 0; waited += 1) await pause(10);
  return seen[0] ?? null;
}

async function classify({
  server,
  other,
}: Extract<PeerCommand, { do: 'classify' }>): Promise<string> {
  const mapped = await requestBinding('here', server);
  if (!mapped) return 'UDP blocked';
  const unfiltered = await requestBinding('both', server);
  if (mapped === `${ip}:${port}`) return unfiltered ? 'open internet' : 'symmetric UDP firewall';
  if (unfiltered) return 'full cone';
  if ((await requestBinding('here', other)) !== mapped) return 'symmetric';
  return (await requestBinding('port', server)) ? 'restricted cone' : 'port restricted cone';
}

const DEFAULT_TTL = 64;

async function probe({ to, ttl, waits, rounds, interval }: Extract<PeerCommand, { do: 'probe' }>) {
  answered = null;
  data = null;
  await pause(waits);
  for (let round = 0; round < rounds && !answered && !data; round += 1) {
    socket.setTTL(round === 0 && ttl !== null ? ttl : DEFAULT_TTL);
    for (const each of to) if (each.ip) send('probe', each);
    await pause(interval);
  }
  await pause(2 * interval);
  reply({ answered, data });
}

/** Attempts a TCP connection, and resolves with whether it was established in time. */
function tryConnect(to: Endpoint, timeoutMs: number): Promise<boolean> {
  return new Promise((done) => {
    const { ip: host, port: at } = to;
    const connection = connect({ host, port: at, localAddress: ip, localPort: Number(port) });
    const finish = (through: boolean) => {
      clearTimeout(timer);
      if (!through) connection.destroy();
      done(through);
    };
    const timer = setTimeout(() => finish(false), timeoutMs);
    connection.on('connect', () => finish(true));
    connection.on('error', () => finish(false));
  });
}

async function call({ to, waits, rounds, interval }: Extract<PeerCommand, { do: 'call' }>) {
  await pause(waits);
  let through = false;
  for (let round = 0; round < rounds && !through; round += 1) {
    [through] = await Promise.all([tryConnect(to, interval), pause(interval)]);
  }
  reply({ through });
}

socket.bind(Number(port), ip, () => {
  reply({ ready: true });
  createInterface({ input: process.stdin }).on('line', (line) => {
    const command = JSON.parse(line) as PeerCommand;
    if (command.do === 'ask') void discoverAddresses(command.servers);
    else if (command.do === 'probe') void probe(command);
    else if (command.do === 'call') void call(command);
    else void classify(command).then((verdict) => reply({ verdict }));
  });
});
