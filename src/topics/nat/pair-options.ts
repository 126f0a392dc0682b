import {
  BadInput,
  type CommandInput,
  type CommandOption,
  parseIntegerOption,
} from '../../lab/topic.ts';
import { KIND_IDS } from './engine/kinds.ts';
import type { Dependence, PortChoice, Rules } from './engine/net/types.ts';
import {
  CARRIER,
  type Carrier,
  type PairConfig,
  PLAIN,
  rulesOf,
  type SideId,
  STUN,
} from './engine/pair.ts';
import { asCarrier, behind, PRESETS, type Preset } from './engine/presets.ts';

/** A world of two peers, as options say it: `--a-…` is about A’s side, `--b-…` about B’s. */

/** One of a few words. Throws `BadInput` with the option, the word and those there are. */
export function choice<T>(
  input: CommandInput,
  name: string,
  values: Readonly<Record<string, T>>,
): T | undefined {
  const text = input.options[name];
  if (text === undefined) return undefined;
  if (text !== true && Object.hasOwn(values, text)) return values[text];
  const got = text === true ? 'nothing' : JSON.stringify(text);
  throw new BadInput(`--${name} takes one of ${Object.keys(values).join(', ')}, not ${got}.`);
}

const same = <T extends string>(...values: readonly T[]): Readonly<Record<string, T>> =>
  Object.fromEntries(values.map((value) => [value, value]));

const DEPENDENCES = same<Dependence>(
  'endpoint-independent',
  'address-dependent',
  'address-and-port-dependent',
);
const PORTS: Readonly<Record<string, PortChoice>> = {
  kept: 'preserve',
  static: 'static',
  linux: 'linux',
  next: 'sequential',
  random: 'random',
};
const EARLY: Readonly<Record<string, Rules['input']>> = {
  dropped: 'drop',
  accepted: 'accept',
  refused: 'reject',
};
const UDP = same<Rules['udp']>('allowed', 'blocked');
const words = (values: Readonly<Record<string, unknown>>): string => Object.keys(values).join(', ');

/** A device by its kind, or by the name that people know. */
type Front = Pick<Preset, 'kind' | 'rules'> & { readonly preset?: Preset };
const FRONTS: Readonly<Record<string, Front>> = {
  ...Object.fromEntries(KIND_IDS.map((kind) => [kind, { kind }])),
  ...Object.fromEntries(
    PRESETS.map((preset) => [preset.id, { kind: preset.kind, rules: preset.rules ?? {}, preset }]),
  ),
};

/** What stands in front of somebody. Throws `BadInput` where it is not said. */
export function frontOption(input: CommandInput, name: string): Front {
  const front = choice(input, name, FRONTS);
  if (front) return front;
  throw new BadInput(`--${name} takes one of ${words(FRONTS)}, not nothing.`);
}

const option = (
  name: string,
  value: string | null,
  summary: string,
  legacyFlag?: string,
): CommandOption => ({ flag: `--${name}`, value, summary, ...(legacyFlag && { legacyFlag }) });

/** How a device is set, after what it is called. */
const RULES: readonly (readonly [name: string, value: string, summary: string])[] = [
  ['mapping', 'HOW', `what a port outside depends on: ${words(DEPENDENCES)}`],
  ['filtering', 'HOW', 'what decides who is let in: the same three'],
  ['ports', 'WHICH', `which port a socket has outside: ${words(PORTS)}`],
  ['early', 'HOW', `what becomes of packets that nobody waits for: ${words(EARLY)}`],
  ['timeout', 'SECONDS', 'how long a row lives without packets; 30, answered 120'],
  ['udp', 'WHETHER', words(UDP)],
];
const rulesOption = (device: string): readonly CommandOption[] =>
  RULES.map(([name, value, summary]) => option(`${device}-${name}`, value, summary));

const OF_A: readonly CommandOption[] = [
  option('a', 'DEVICE', `in front of A: ${words(FRONTS)}`),
  ...rulesOption('a'),
  option('a-portmap', null, 'A asks its router for a port: UPnP, NAT-PMP or PCP', '--portmap-a'),
  option('a-forward', null, 'a port is forwarded to A by hand'),
  option('a-port', 'N', 'the port that A listens at'),
  option('a-strict', null, 'A’s program answers only at addresses that it was told of'),
  option('a-container', null, 'A’s program runs in a container, behind Docker’s bridge'),
  option(
    'a-cgn',
    '[DEVICE]',
    `beyond that a carrier’s NAT, or a second router; ${CARRIER.kind}`,
    '--cgn-a',
  ),
  ...rulesOption('a-cgn'),
];
const ofB = ({ flag, value, legacyFlag }: CommandOption): CommandOption =>
  option(flag.replace('--a', 'b'), value, `as ${flag}, for B`, legacyFlag?.replace(/-a$/, '-b'));

export const PAIR_OPTIONS: readonly CommandOption[] = [
  ...OF_A,
  ...OF_A.map(ofB),
  option('cgn-shared', '[DEVICE]', `both are in one network behind this NAT; ${CARRIER.kind}`),
  ...rulesOption('cgn-shared'),
  option('hairpin', null, 'what both are behind turns packets round'),
  option('family', 'WHICH', 'ipv4, ipv6, or nat64 where A has only IPv6; ipv4'),
  option('protocol', 'WHICH', 'udp or tcp; udp'),
  option('relay', 'WHICH', 'a relay over tcp or udp, or none; tcp'),
  option('first', 'a|b', 'who sends first; a'),
  option('lead', 'MS', 'by how many milliseconds; 50'),
  option('low-ttl', null, 'the first packets die before they reach the other'),
  option('neighbour', null, 'a machine beside A uses the same port'),
  option('pause', 'SECONDS', 'once through, nobody says anything for so long'),
  option('keepalive', 'SECONDS', 'but each sends a small packet so often'),
  option('birthday', null, 'one hard side is met by guessing ports'),
];

/** Seconds as milliseconds, up to a day; `null` where the option is not there. */
function seconds(input: CommandInput, name: string): number | null {
  if (input.options[name] === undefined) return null;
  return parseIntegerOption(input, name, 0, { min: 1, max: 86_400 }) * 1000;
}

function rulesFrom(input: CommandInput, device: string): Partial<Rules> {
  const timeout = seconds(input, `${device}-timeout`);
  const said = {
    mapping: choice(input, `${device}-mapping`, DEPENDENCES),
    filtering: choice(input, `${device}-filtering`, DEPENDENCES),
    ports: choice(input, `${device}-ports`, PORTS),
    input: choice(input, `${device}-early`, EARLY),
    udp: choice(input, `${device}-udp`, UDP),
    timeout: timeout === null ? undefined : { fresh: timeout, answered: timeout },
  };
  return Object.fromEntries(Object.entries(said).filter(([, value]) => value !== undefined));
}

/** A switch that may name a device. */
function carrierFrom(input: CommandInput, name: string): Carrier | undefined {
  if (input.options[name] === undefined) return undefined;
  const { kind, preset } =
    input.options[name] === true ? { ...CARRIER, preset: undefined } : frontOption(input, name);
  const carrier: Carrier = preset ? asCarrier(preset) : { kind };
  return { ...carrier, rules: { ...carrier.rules, ...rulesFrom(input, name) } };
}

const SIDES = ['a', 'b'] as const;
const sidesWith = (input: CommandInput, name: string): readonly SideId[] =>
  SIDES.filter((side) => input.options[`${side}-${name}`] === true);

/** Rounds of probes, and with a birthday as many as its probes take. */
const ROUNDS = { plain: 10, birthday: 50 } as const;
const BIRTHDAY = { sockets: 256, probes: 2048, gap: 10 } as const;
const FAMILIES = same<PairConfig['family']>('ipv4', 'ipv6', 'nat64');
const PROTOCOLS = same<PairConfig['protocol']>('udp', 'tcp');
const RELAYS = same<'tcp' | 'udp' | 'none'>('tcp', 'udp', 'none');

/** The world that the options describe. Throws `BadInput` naming the option that is wrong. */
export function pairFrom(input: CommandInput): PairConfig {
  const { options } = input;
  const relay = choice(input, 'relay', RELAYS) ?? 'tcp';
  const birthday = options.birthday === true;
  const fronts = { a: frontOption(input, 'a'), b: frontOption(input, 'b') };
  const plain: PairConfig = {
    ...PLAIN,
    a: fronts.a.kind,
    b: fronts.b.kind,
    rules: { a: rulesFrom(input, 'a'), b: rulesFrom(input, 'b') },
    family: choice(input, 'family', FAMILIES) ?? 'ipv4',
    protocol: choice(input, 'protocol', PROTOCOLS) ?? 'udp',
    carriers: carriersFrom(input),
    portMapping: sidesWith(input, 'portmap'),
    forwards: sidesWith(input, 'forward'),
    containers: sidesWith(input, 'container'),
    strict: sidesWith(input, 'strict'),
    ports: portsFrom(input),
    waits: waitsFrom(input),
    shortFirst: options['low-ttl'] === true,
    neighbour: options.neighbour ? STUN : undefined,
    pause: seconds(input, 'pause') ?? 0,
    keepalive: seconds(input, 'keepalive'),
    relay: relay !== 'none',
    relayOver: relay === 'udp' ? 'udp' : 'tcp',
    servers: birthday ? 2 : 1,
    birthday: birthday ? BIRTHDAY : null,
    rounds: birthday ? ROUNDS.birthday : ROUNDS.plain,
  };
  const config = SIDES.reduce((before, side) => named(input, before, side, fronts[side]), plain);
  refuseIdle(input, config);
  return config;
}

/** With a device that has a name of its own, in its place. */
function named(
  { options }: CommandInput,
  config: PairConfig,
  side: SideId,
  { preset }: Front,
): PairConfig {
  if (!preset) return config;
  if (preset.place === 'beyond' && options[`${side}-cgn`] !== undefined) {
    const how = `--${side} linux --${side}-cgn ${preset.id}`;
    throw new BadInput(`--${side} ${preset.id} is a carrier’s NAT itself: write ${how}.`);
  }
  return behind(config, side, preset.id);
}

function carriersFrom(input: CommandInput): PairConfig['carriers'] {
  const shared = carrierFrom(input, 'cgn-shared');
  const turning = shared && { ...shared, rules: { ...shared.rules, hairpin: 'external' as const } };
  const found = {
    a: carrierFrom(input, 'a-cgn'),
    b: carrierFrom(input, 'b-cgn'),
    shared: input.options.hairpin ? turning : shared,
  };
  return Object.fromEntries(Object.entries(found).filter(([, carrier]) => carrier));
}

function portsFrom(input: CommandInput): PairConfig['ports'] {
  const told = SIDES.filter((side) => input.options[`${side}-port`] !== undefined);
  const range = { min: 1024, max: 65_534 };
  return Object.fromEntries(
    told.map((side) => [side, parseIntegerOption(input, `${side}-port`, 0, range)]),
  );
}

function waitsFrom(input: CommandInput): PairConfig['waits'] {
  const first = choice(input, 'first', same<SideId>('a', 'b'));
  const lead = parseIntegerOption(input, 'lead', 50, { min: 0, max: 600_000 });
  return first === 'b' ? { a: lead, b: 0 } : { a: 0, b: lead };
}

/** What only a device does. */
const OF_DEVICES = [...RULES.map(([name]) => name), 'portmap', 'forward'];

/** An option that could change nothing is a misunderstanding, and is said to be one. */
function refuseIdle({ options }: CommandInput, config: PairConfig): void {
  for (const side of SIDES) {
    if (rulesOf(config, side)) continue;
    const idle = OF_DEVICES.find((name) => options[`${side}-${name}`] !== undefined);
    if (!idle) continue;
    const who = side.toUpperCase();
    throw new BadInput(`--${side}-${idle} changes nothing: there is no device in front of ${who}.`);
  }
  for (const device of ['a-cgn', 'b-cgn', 'cgn-shared']) {
    const idle = RULES.find(([name]) => options[`${device}-${name}`] !== undefined);
    if (idle && options[device] === undefined) {
      throw new BadInput(`--${device}-${idle[0]} changes nothing without --${device}.`);
    }
  }
  if (options.hairpin && !config.carriers.shared) {
    throw new BadInput('--hairpin changes nothing without --cgn-shared: they share no device.');
  }
  if (options.neighbour && !rulesOf(config, 'a')) {
    throw new BadInput('--neighbour changes nothing: there is no device in front of A to share.');
  }
  if (options.keepalive !== undefined && config.pause === 0) {
    throw new BadInput('--keepalive changes nothing without --pause: nobody is silent.');
  }
}
