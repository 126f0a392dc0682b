import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { createInterface, type Interface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import type { DeviceKindId } from '../../engine/kinds.ts';

/** Test networks of Linux namespaces, veth pairs and iptables rules. */

export const SUPPORTED_KINDS: readonly DeviceKindId[] = [
  'none',
  'firewall',
  'full-cone',
  'linux',
  'linux-open',
  'linux-random',
  'udp-blocked',
];

const WAN = '203.0.113';
export const SERVERS = [
  { ip: `${WAN}.1`, port: 3478 },
  { ip: `${WAN}.1`, port: 3479 },
  { ip: `${WAN}.2`, port: 3478 },
] as const;

/** Alternate address of the server: RFC 3489’s CHANGED-ADDRESS. */
export const CHANGED_ADDRESS = { ip: `${WAN}.2`, port: 3479 } as const;
const SERVER_ENDPOINTS = [...SERVERS, CHANGED_ADDRESS];

const SIDES = {
  a: {
    outside: `${WAN}.10`,
    lan: '192.168.1',
    host: '192.168.1.5',
    own: '198.51.100.2',
    port: 40_001,
  },
  b: { outside: `${WAN}.20`, lan: '10.0.0', host: '10.0.0.7', own: '198.51.100.18', port: 40_002 },
} as const;
export type SideId = keyof typeof SIDES;

/** Names of this run's own namespaces, so that nothing else is touched. */
const RUN = `ls${process.pid}`;
const namespaces: string[] = [];

function run(command: string, ...args: readonly string[]): void {
  execFileSync(command, args, { stdio: ['ignore', 'ignore', 'pipe'] });
}
const runInNamespace = (ns: string, command: string, ...args: readonly string[]): void =>
  run('ip', 'netns', 'exec', ns, command, ...args);

function makeNamespace(name: string): string {
  const ns = `${RUN}-${name}`;
  run('ip', 'netns', 'add', ns);
  namespaces.push(ns);
  runInNamespace(ns, 'ip', 'link', 'set', 'lo', 'up');
  return ns;
}

/** Connects two namespaces by a veth pair, and brings both ends up. */
function connectVeth(a: string, aEnd: string, b: string, bEnd: string): void {
  run('ip', 'link', 'add', aEnd, 'netns', a, 'type', 'veth', 'peer', 'name', bEnd, 'netns', b);
  runInNamespace(a, 'ip', 'link', 'set', aEnd, 'up');
  runInNamespace(b, 'ip', 'link', 'set', bEnd, 'up');
}

export function deleteNamespaces(): void {
  for (const ns of namespaces.splice(0)) {
    try {
      run('ip', 'netns', 'del', ns);
    } catch {
      // Gone already.
    }
  }
}

/** Returns the reason why the test cannot run on this machine; `null` if it can. */
export function getSkipReason(): string | null {
  if (process.platform !== 'linux') return 'this is not Linux';
  if (process.getuid?.() !== 0) return 'it needs root, to make network namespaces';
  try {
    run('ip', 'netns', 'add', `${RUN}-try`);
  } catch {
    return '`ip netns add` does not work here';
  }
  try {
    runInNamespace(`${RUN}-try`, 'iptables', '-t', 'nat', '-A', 'POSTROUTING', '-j', 'MASQUERADE');
  } catch {
    return 'iptables with a nat table is not there (Debian: apt-get install iptables)';
  } finally {
    run('ip', 'netns', 'del', `${RUN}-try`);
  }
  return null;
}

/** Creates the public network: a bridge for servers, routers and hosts without a NAT. */
function makeWan(): string {
  const wan = makeNamespace('wan');
  runInNamespace(wan, 'ip', 'link', 'add', 'name', 'hub', 'type', 'bridge');
  runInNamespace(wan, 'ip', 'link', 'set', 'hub', 'up');
  return wan;
}

function plugIn(wan: string, ns: string, name: string, addresses: readonly string[]): void {
  connectVeth(wan, name, ns, 'wan');
  runInNamespace(wan, 'ip', 'link', 'set', name, 'master', 'hub');
  for (const ip of addresses) runInNamespace(ns, 'ip', 'addr', 'add', `${ip}/24`, 'dev', 'wan');
  // On the internet a packet that may pass no further router would have died before it came here.
  const last = ['-i', 'wan', '-m', 'ttl', '--ttl-eq', '1', '-j', 'DROP'] as const;
  runInNamespace(ns, 'iptables', '-t', 'raw', '-A', 'PREROUTING', ...last);
  // Hosts behind a firewall keep addresses of their own.
  for (const { outside, own } of Object.values(SIDES)) {
    if (addresses.includes(outside)) continue;
    runInNamespace(ns, 'ip', 'route', 'add', `${own}/32`, 'via', outside);
  }
}

/** Options of a router beyond its kind. */
interface RouterOptions {
  /** Whether a port is forwarded to the peer. */
  readonly forwards?: boolean;
  /** Whether the INPUT chain rejects packets instead of dropping them. */
  readonly refuses?: boolean;
}

/** Creates a peer's host and router, and returns the host's namespace and address. */
function makeSide(
  wan: string,
  side: SideId,
  kind: DeviceKindId,
  { forwards, refuses }: RouterOptions,
): { readonly ns: string; readonly ip: string } {
  const { outside, lan, host, own } = SIDES[side];
  const peer = makeNamespace(`h${side}`);
  if (kind === 'none') {
    plugIn(wan, peer, `h${side}`, [outside]);
    return { ns: peer, ip: outside };
  }
  const router = makeNamespace(`n${side}`);
  plugIn(wan, router, `n${side}`, [outside]);
  connectVeth(router, 'lan', peer, 'eth0');
  const ip = kind === 'firewall' ? own : host;
  const gateway =
    kind === 'firewall' ? own.replace(/\d+$/, (n) => String(Number(n) - 1)) : `${lan}.1`;
  const bits = kind === 'firewall' ? 30 : 24;
  runInNamespace(router, 'ip', 'addr', 'add', `${gateway}/${bits}`, 'dev', 'lan');
  runInNamespace(peer, 'ip', 'addr', 'add', `${ip}/${bits}`, 'dev', 'eth0');
  runInNamespace(peer, 'ip', 'route', 'add', 'default', 'via', gateway);
  runInNamespace(router, 'sysctl', '-qw', 'net.ipv4.ip_forward=1');
  installRules(router, kind, host, refuses ? 'REJECT' : 'DROP');
  if (forwards) forwardPort(router, kind, `${ip}:${SIDES[side].port}`);
  return { ns: peer, ip };
}

/** The rules of a router; what makes each kind is one line. */
function installRules(
  router: string,
  kind: DeviceKindId,
  host: string,
  early: 'DROP' | 'REJECT',
): void {
  const filter = (...args: readonly string[]) => runInNamespace(router, 'iptables', ...args);
  const translate = (...args: readonly string[]) => filter('-t', 'nat', '-A', ...args);
  const masquerade = ['POSTROUTING', '-o', 'wan', '-j', 'MASQUERADE'] as const;
  if (kind === 'firewall') {
    filter(
      '-A',
      'FORWARD',
      '-i',
      'wan',
      '-m',
      'conntrack',
      '--ctstate',
      'ESTABLISHED',
      '-j',
      'ACCEPT',
    );
    filter('-A', 'FORWARD', '-i', 'wan', '-j', 'DROP');
    return;
  }
  translate(...masquerade, ...(kind === 'linux-random' ? ['--random-fully'] : []));
  if (kind === 'full-cone')
    translate('PREROUTING', '-i', 'wan', '-p', 'udp', '-j', 'DNAT', '--to', host);
  if (kind === 'udp-blocked') filter('-A', 'FORWARD', '-p', 'udp', '-j', 'DROP');
  if (kind === 'linux-open') return;
  if (early === 'REJECT') {
    const reset = ['-j', 'REJECT', '--reject-with', 'tcp-reset'] as const;
    filter('-A', 'INPUT', '-i', 'wan', '-p', 'tcp', ...reset);
  }
  filter('-A', 'INPUT', '-i', 'wan', '-j', early);
}

/** Forwards a port by hand; a firewall only has to let it through. */
function forwardPort(router: string, kind: DeviceKindId, to: string): void {
  const port = to.split(':')[1]!;
  const match = ['-i', 'wan', '-p', 'udp', '--dport', port] as const;
  if (kind === 'firewall')
    runInNamespace(router, 'iptables', '-I', 'FORWARD', ...match, '-j', 'ACCEPT');
  else {
    const dnat = ['-j', 'DNAT', '--to', to] as const;
    runInNamespace(router, 'iptables', '-t', 'nat', '-A', 'PREROUTING', ...match, ...dnat);
  }
}

/** Process in a namespace that exchanges lines of JSON. */
export class PeerProcess {
  readonly #process: ChildProcess;
  readonly #lines: Interface;
  readonly #inbox: unknown[] = [];
  #waiting: ((line: unknown) => void) | null = null;

  constructor(ns: string, script: string, args: readonly string[]) {
    const path = fileURLToPath(new URL(script, import.meta.url));
    this.#process = spawn('ip', ['netns', 'exec', ns, process.execPath, path, ...args], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    this.#lines = createInterface({ input: this.#process.stdout! });
    this.#lines.on('line', (line) => {
      const message: unknown = line.startsWith('{') ? JSON.parse(line) : line;
      if (this.#waiting) this.#waiting(message);
      else this.#inbox.push(message);
      this.#waiting = null;
    });
  }
  send(command: unknown): void {
    this.#process.stdin!.write(`${JSON.stringify(command)}\n`);
  }
  receive<T>(): Promise<T> {
    if (this.#inbox.length > 0) return Promise.resolve(this.#inbox.shift() as T);
    return new Promise((done) => {
      this.#waiting = done as (line: unknown) => void;
    });
  }
  stop(): void {
    this.#process.kill('SIGKILL');
  }
}

/** Returns a peer's public endpoint if its router preserves the port. */
export const getPublicEndpoint = (side: SideId, kind: DeviceKindId): string =>
  `${kind === 'firewall' ? SIDES[side].own : SIDES[side].outside}:${SIDES[side].port}`;

/** Builds and starts a network with the servers and two peers behind the given kinds of NAT. */
export async function buildNetwork(
  a: DeviceKindId,
  b: DeviceKindId,
  settings: Readonly<Partial<Record<SideId, RouterOptions>>>,
): Promise<{ a: PeerProcess; b: PeerProcess; stop(): void }> {
  const wan = makeWan();
  const servers = makeNamespace('s');
  plugIn(wan, servers, 's', [...new Set(SERVERS.map(({ ip }) => ip))]);
  const sides = {
    a: makeSide(wan, 'a', a, settings.a ?? {}),
    b: makeSide(wan, 'b', b, settings.b ?? {}),
  };
  const server = new PeerProcess(
    servers,
    './server.ts',
    SERVER_ENDPOINTS.flatMap(({ ip, port }) => [ip, String(port)]),
  );
  await server.receive();
  const peers = Object.fromEntries(
    (['a', 'b'] as const).map((side) => {
      const { ns, ip } = sides[side];
      return [side, new PeerProcess(ns, './peer.ts', [ip, String(SIDES[side].port)])];
    }),
  ) as { a: PeerProcess; b: PeerProcess };
  await Promise.all([peers.a.receive(), peers.b.receive()]);
  const stop = () => {
    for (const process of [server, peers.a, peers.b]) process.stop();
    deleteNamespaces();
  };
  return { ...peers, stop };
}
