import { release } from 'node:os';
import { discoverClassic } from '../src/topics/nat/engine/discovery/classic.ts';
import type { DeviceKindId } from '../src/topics/nat/engine/kinds.ts';
import {
  formatCase,
  formatOutcome,
  INTERVAL_MS,
  type KernelCase,
  type KernelOutcome,
  LEAD_MS,
  ROUNDS,
  simulateCase,
} from '../src/topics/nat/engine/testing/kernel-case.ts';
import { BUILT, build, CHANGED, cannot, clear, outsideOf, SERVERS } from './kernel/network.ts';

/**
 * Builds pairs of peers out of Linux network namespaces and iptables, lets them punch with real
 * UDP sockets, and compares each cell with the engine: `npm run test:kernel`. As root, on Linux.
 */
interface Endpoint {
  readonly ip: string;
  readonly port: number;
}

const endpoint = (text: string | undefined): Endpoint => {
  const [ip = '', port = '0'] = (text ?? '').split(':');
  return { ip, port: Number(port) };
};

interface Found extends KernelOutcome {
  /** The ports at which three servers saw each. */
  readonly seen: { readonly a: readonly string[]; readonly b: readonly string[] };
}

/** A SYN each, again and again: each makes a hole, and the other’s comes in through it. */
async function call({ a, b, first, change }: KernelCase): Promise<Found> {
  const refuses = change === 'over TCP, both refuse early packets';
  const net = await build(a, b, { a: { refuses }, b: { refuses } });
  try {
    const order = (side: 'a' | 'b') => ({
      do: 'call',
      to: endpoint(outsideOf(side === 'a' ? 'b' : 'a', side === 'a' ? b : a)),
      waits: first === side ? 0 : LEAD_MS,
      rounds: ROUNDS,
      interval: INTERVAL_MS,
    });
    net.a.tell(order('a'));
    net.b.tell(order('b'));
    type Said = { through: boolean };
    const said = await Promise.all([net.a.hear<Said>(), net.b.hear<Said>()]);
    const connected = said.every(({ through }) => through);
    return { connected, learned: false, seen: { a: [], b: [] } };
  } finally {
    net.stop();
  }
}

async function punch({ a, b, first, change }: KernelCase): Promise<Found> {
  const forwards = change === 'port forwarded to A';
  const refuses = change === 'A refuses early packets';
  const net = await build(a, b, { a: { forwards, refuses } });
  try {
    const ask = { do: 'ask', servers: SERVERS };
    net.a.tell(ask);
    const seenA = (await net.a.hear<{ seen: string[] }>()).seen;
    net.b.tell(ask);
    const seenB = (await net.b.hear<{ seen: string[] }>()).seen;
    const toA = [...new Set([seenA[0], ...(forwards ? [outsideOf('a', a)] : [])])].map(endpoint);
    const toB = [endpoint(seenB[0])];
    const order = (to: readonly Endpoint[], kind: DeviceKindId, waits: number) => ({
      do: 'probe',
      to,
      ttl: change === 'low time to live' ? (kind === 'none' ? 1 : 2) : null,
      waits,
      rounds: ROUNDS,
      interval: INTERVAL_MS,
    });
    net.a.tell(order(toB, a, first === 'a' ? 0 : LEAD_MS));
    net.b.tell(order(toA, b, first === 'b' ? 0 : LEAD_MS));
    type Said = { answered: Endpoint | null; data: Endpoint | null };
    const [saidA, saidB] = await Promise.all([net.a.hear<Said>(), net.b.hear<Said>()]);
    const offered = new Set([...toA, ...toB].map(({ ip, port }) => `${ip}:${port}`));
    const ways = [saidA, saidB].flatMap((s) => [s.answered, s.data]).filter((way) => way !== null);
    return {
      connected: ways.length > 0,
      learned: ways.some(({ ip, port }) => !offered.has(`${ip}:${port}`)),
      seen: { a: seenA, b: seenB },
    };
  } finally {
    net.stop();
  }
}

/** What the test of RFC 3489 calls a router, asked behind a real one. */
async function classified(kind: DeviceKindId): Promise<string> {
  const net = await build(kind, 'none', {});
  try {
    net.a.tell({ do: 'classify', server: SERVERS[0], other: CHANGED });
    return (await net.a.hear<{ verdict: string }>()).verdict;
  } finally {
    net.stop();
  }
}

/** Every pair as it is, then what changes some of them. */
function cells(): readonly KernelCase[] {
  const pairs = (
    kinds: readonly DeviceKindId[],
    change: KernelCase['change'],
  ): readonly KernelCase[] =>
    kinds.flatMap((a) =>
      BUILT.flatMap((b) => (['a', 'b'] as const).map((first) => ({ a, b, first, change }))),
    );
  return [
    ...pairs(BUILT, null),
    ...pairs(['firewall', 'linux', 'linux-open', 'linux-random'], 'port forwarded to A'),
    ...pairs(['linux', 'linux-open'], 'low time to live'),
    ...pairs(['linux'], 'A refuses early packets'),
    ...pairs(['linux'], 'over TCP').filter(({ b }) => b === 'linux'),
    ...pairs(['linux'], 'over TCP, both refuse early packets').filter(({ b }) => b === 'linux'),
  ];
}

async function main(): Promise<number> {
  const why = cannot();
  if (why) {
    console.log(`Skipped: ${why}.`);
    return 0;
  }
  console.log(`Linux ${/^[\d.]+/.exec(release())}, ${new Date().toISOString().slice(0, 10)}`);
  let [agreed, differed] = [0, 0];
  const count = (same: boolean): void => {
    if (same) agreed += 1;
    else differed += 1;
  };
  // `npm run test:kernel -- forwarded` plays only the lines that have the word.
  const wanted = process.argv[2] ?? '';
  for (const kind of BUILT.filter((each) => `classic test of ${each}`.includes(wanted))) {
    const [real, ours] = [await classified(kind), discoverClassic(kind, 1).verdict];
    count(real === ours);
    console.log(`classic test of ${kind}: ${real}: ${real === ours ? 'same' : `DIFFERS: ${ours}`}`);
  }
  for (const cell of cells().filter((each) => formatCase(each).includes(wanted))) {
    const real = await (cell.change?.startsWith('over TCP') ? call(cell) : punch(cell));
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

process.on('exit', clear);
process.exitCode = await main();
