import { release } from 'node:os';
import { discoverClassic } from '../../engine/discovery/classic.ts';
import type { DeviceKindId } from '../../engine/kinds.ts';
import {
  formatCase,
  formatOutcome,
  INTERVAL_MS,
  type KernelCase,
  type KernelOutcome,
  LEAD_MS,
  ROUNDS,
  simulateCase,
} from '../../engine/testing/kernel-case.ts';
import {
  buildNetwork,
  CHANGED_ADDRESS,
  deleteNamespaces,
  getPublicEndpoint,
  getSkipReason,
  SERVERS,
  SUPPORTED_KINDS,
} from './network.ts';

/**
 * Builds pairs of peers out of Linux network namespaces and iptables, lets them punch with real
 * UDP sockets, and compares each cell with the engine: `npm run test:kernel`. As root, on Linux.
 */
interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

const parseEndpoint = (text: string | undefined): Endpoint => {
  const [ip = '', port = '0'] = (text ?? '').split(':');
  return { ip, port: Number(port) };
};

interface PairResult extends KernelOutcome {
  /** Mapped ports of each peer, as observed by three servers. */
  readonly seen: { readonly a: readonly string[]; readonly b: readonly string[] };
}

/** Runs a TCP simultaneous open with repeated SYNs. */
async function punchTcp({ a, b, first, change }: KernelCase): Promise<PairResult> {
  const refuses = change === 'over TCP, both refuse early packets';
  const net = await buildNetwork(a, b, { a: { refuses }, b: { refuses } });
  try {
    const createCommand = (side: 'a' | 'b') => ({
      do: 'call',
      to: parseEndpoint(getPublicEndpoint(side === 'a' ? 'b' : 'a', side === 'a' ? b : a)),
      waits: first === side ? 0 : LEAD_MS,
      rounds: ROUNDS,
      interval: INTERVAL_MS,
    });
    net.a.send(createCommand('a'));
    net.b.send(createCommand('b'));
    type PeerReply = { through: boolean };
    const replies = await Promise.all([net.a.receive<PeerReply>(), net.b.receive<PeerReply>()]);
    const connected = replies.every(({ through }) => through);
    return { connected, learned: false, seen: { a: [], b: [] } };
  } finally {
    net.stop();
  }
}

async function punchUdp({ a, b, first, change }: KernelCase): Promise<PairResult> {
  const forwards = change === 'port forwarded to A';
  const refuses = change === 'A refuses early packets';
  const net = await buildNetwork(a, b, { a: { forwards, refuses } });
  try {
    const ask = { do: 'ask', servers: SERVERS };
    net.a.send(ask);
    const seenA = (await net.a.receive<{ seen: string[] }>()).seen;
    net.b.send(ask);
    const seenB = (await net.b.receive<{ seen: string[] }>()).seen;
    const toA = [...new Set([seenA[0], ...(forwards ? [getPublicEndpoint('a', a)] : [])])].map(
      parseEndpoint,
    );
    const toB = [parseEndpoint(seenB[0])];
    const createCommand = (to: readonly Endpoint[], kind: DeviceKindId, waits: number) => ({
      do: 'probe',
      to,
      ttl: change === 'low time to live' ? (kind === 'none' ? 1 : 2) : null,
      waits,
      rounds: ROUNDS,
      interval: INTERVAL_MS,
    });
    net.a.send(createCommand(toB, a, first === 'a' ? 0 : LEAD_MS));
    net.b.send(createCommand(toA, b, first === 'b' ? 0 : LEAD_MS));
    type PeerReply = { answered: Endpoint | null; data: Endpoint | null };
    const [replyA, replyB] = await Promise.all([
      net.a.receive<PeerReply>(),
      net.b.receive<PeerReply>(),
    ]);
    const offered = new Set([...toA, ...toB].map(({ ip, port }) => `${ip}:${port}`));
    const remoteEndpoints = [replyA, replyB]
      .flatMap((s) => [s.answered, s.data])
      .filter((remote) => remote !== null);
    return {
      connected: remoteEndpoints.length > 0,
      learned: remoteEndpoints.some(({ ip, port }) => !offered.has(`${ip}:${port}`)),
      seen: { a: seenA, b: seenB },
    };
  } finally {
    net.stop();
  }
}

/** Runs the classification of RFC 3489 behind a real router. */
async function classifyRouter(kind: DeviceKindId): Promise<string> {
  const net = await buildNetwork(kind, 'none', {});
  try {
    net.a.send({ do: 'classify', server: SERVERS[0], other: CHANGED_ADDRESS });
    return (await net.a.receive<{ verdict: string }>()).verdict;
  } finally {
    net.stop();
  }
}

/** Every pair as it is, then what changes some of them. */
function listCells(): readonly KernelCase[] {
  const pairs = (
    kinds: readonly DeviceKindId[],
    change: KernelCase['change'],
  ): readonly KernelCase[] =>
    kinds.flatMap((a) =>
      SUPPORTED_KINDS.flatMap((b) =>
        (['a', 'b'] as const).map((first) => ({ a, b, first, change })),
      ),
    );
  return [
    ...pairs(SUPPORTED_KINDS, null),
    ...pairs(['firewall', 'linux', 'linux-open', 'linux-random'], 'port forwarded to A'),
    ...pairs(['linux', 'linux-open'], 'low time to live'),
    ...pairs(['linux'], 'A refuses early packets'),
    ...pairs(['linux'], 'over TCP').filter(({ b }) => b === 'linux'),
    ...pairs(['linux'], 'over TCP, both refuse early packets').filter(({ b }) => b === 'linux'),
  ];
}

async function main(): Promise<number> {
  const skipReason = getSkipReason();
  if (skipReason) {
    console.log(`Skipped: ${skipReason}.`);
    return 0;
  }
  console.log(`Linux ${/^[\d.]+/.exec(release())}, ${new Date().toISOString().slice(0, 10)}`);
  let [agreed, differed] = [0, 0];
  const count = (same: boolean): void => {
    if (same) agreed += 1;
    else differed += 1;
  };
  // `npm run test:kernel -- forwarded` plays only the lines that have the word.
  const filter = process.argv[2] ?? '';
  for (const kind of SUPPORTED_KINDS.filter((each) => `classic test of ${each}`.includes(filter))) {
    const [real, ours] = [await classifyRouter(kind), discoverClassic(kind, 1).verdict];
    count(real === ours);
    console.log(`classic test of ${kind}: ${real}: ${real === ours ? 'same' : `DIFFERS: ${ours}`}`);
  }
  for (const cell of listCells().filter((each) => formatCase(each).includes(filter))) {
    const real = await (cell.change?.startsWith('over TCP') ? punchTcp(cell) : punchUdp(cell));
    const ours = simulateCase(cell);
    const same = real.connected === ours.connected && real.learned === ours.learned;
    count(same);
    const verdict = same
      ? 'same'
      : `DIFFERS: engine ${formatOutcome(ours)}; seen ${JSON.stringify(real.seen)}`;
    console.log(`${formatCase(cell)}: ${formatOutcome(real)}: ${verdict}`);
  }
  console.log(`${agreed} passed, ${differed} failed`);
  return differed === 0 ? 0 : 1;
}

process.on('exit', deleteNamespaces);
process.exitCode = await main();
