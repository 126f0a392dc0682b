import {
  BadInput,
  type CommandInput,
  type CommandOption,
  parseIntegerOption,
} from '#core/command.ts';
import { DEVICE_KIND_IDS } from '../engine/kinds.ts';
import type { DeviceBehavior, EndpointDependence, PortAllocation } from '../engine/net/types.ts';
import {
  CARRIER,
  DEFAULT_PAIR,
  type DeviceSpec,
  getDeviceBehavior,
  type PairConfig,
  type PeerId,
  STUN,
} from '../engine/pair.ts';
import { applyPreset, type DevicePreset, PRESETS, toDeviceSpec } from '../engine/presets.ts';

/** Command-line options that describe a `PairConfig`: `--a-…` for A's side, `--b-…` for B's. */

/**
 * Looks up an option's value in `values`; `undefined` if absent. Throws `BadInput` for any other
 * value.
 */
export function parseChoiceOption<T>(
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

const toIdentityMap = <T extends string>(...values: readonly T[]): Readonly<Record<string, T>> =>
  Object.fromEntries(values.map((value) => [value, value]));

const DEPENDENCES = toIdentityMap<EndpointDependence>(
  'endpoint-independent',
  'address-dependent',
  'address-and-port-dependent',
);
const PORTS: Readonly<Record<string, PortAllocation>> = {
  kept: 'preserve',
  static: 'static',
  linux: 'linux',
  next: 'sequential',
  random: 'random',
};
const EARLY: Readonly<Record<string, DeviceBehavior['input']>> = {
  dropped: 'drop',
  accepted: 'accept',
  refused: 'reject',
};
const UDP = toIdentityMap<DeviceBehavior['udp']>('allowed', 'blocked');
const formatKeys = (values: Readonly<Record<string, unknown>>): string =>
  Object.keys(values).join(', ');

/** Device given by kind or by product preset. */
type DeviceChoice = Pick<DevicePreset, 'kind' | 'rules'> & { readonly preset?: DevicePreset };
const DEVICE_CHOICES: Readonly<Record<string, DeviceChoice>> = {
  ...Object.fromEntries(DEVICE_KIND_IDS.map((kind) => [kind, { kind }])),
  ...Object.fromEntries(
    PRESETS.map((preset) => [preset.id, { kind: preset.kind, rules: preset.rules ?? {}, preset }]),
  ),
};

/** Parses a required device option. Throws `BadInput` if it is missing. */
export function parseDeviceOption(input: CommandInput, name: string): DeviceChoice {
  const device = parseChoiceOption(input, name, DEVICE_CHOICES);
  if (device) return device;
  throw new BadInput(`--${name} takes one of ${formatKeys(DEVICE_CHOICES)}, not nothing.`);
}

const option = (
  name: string,
  value: string | null,
  summary: string,
  legacyFlag?: string,
): CommandOption => ({ flag: `--${name}`, value, summary, ...(legacyFlag && { legacyFlag }) });

/** Behavior options, without their device prefix. */
const BEHAVIOR_OPTIONS: readonly (readonly [name: string, value: string, summary: string])[] = [
  ['mapping', 'HOW', `mapping behaviour: ${formatKeys(DEPENDENCES)}`],
  ['filtering', 'HOW', 'filtering behaviour, with the same values as for mapping'],
  ['ports', 'WHICH', `allocation of public ports: ${formatKeys(PORTS)}`],
  ['early', 'HOW', `handling of unsolicited inbound packets: ${formatKeys(EARLY)}`],
  ['timeout', 'SECONDS', 'idle timeout of a mapping (default: 30, or 120 after a reply)'],
  ['udp', 'WHETHER', formatKeys(UDP)],
];
const createBehaviorOptions = (device: string): readonly CommandOption[] =>
  BEHAVIOR_OPTIONS.map(([name, value, summary]) => option(`${device}-${name}`, value, summary));

const OPTIONS_A: readonly CommandOption[] = [
  option('a', 'DEVICE', `A’s NAT or firewall: ${formatKeys(DEVICE_CHOICES)}`),
  ...createBehaviorOptions('a'),
  option('a-portmap', null, 'request a port mapping for A (UPnP, NAT-PMP or PCP)', '--portmap-a'),
  option('a-forward', null, 'forward a port to A'),
  option('a-port', 'N', 'A’s local port'),
  option('a-strict', null, 'make A reply only to signalled addresses'),
  option('a-container', null, 'run A in a container, behind Docker’s bridge'),
  option(
    'a-cgn',
    '[DEVICE]',
    `add a carrier-grade NAT or a second router (default: ${CARRIER.kind})`,
    '--cgn-a',
  ),
  ...createBehaviorOptions('a-cgn'),
];
const toOptionForB = ({ flag, value, legacyFlag }: CommandOption): CommandOption =>
  option(flag.replace('--a', 'b'), value, `as ${flag}, for B`, legacyFlag?.replace(/-a$/, '-b'));

export const PAIR_OPTIONS: readonly CommandOption[] = [
  ...OPTIONS_A,
  ...OPTIONS_A.map(toOptionForB),
  option(
    'cgn-shared',
    '[DEVICE]',
    `put both hosts behind one shared NAT (default: ${CARRIER.kind})`,
  ),
  ...createBehaviorOptions('cgn-shared'),
  option('hairpin', null, 'enable hairpinning on the shared NAT'),
  option('family', 'WHICH', 'ipv4, ipv6, or nat64, in which A has only IPv6 (default: ipv4)'),
  option('protocol', 'WHICH', 'udp or tcp (default: udp)'),
  option('relay', 'WHICH', 'relay transport: tcp, udp or none (default: tcp)'),
  option('first', 'a|b', 'host that sends first (default: a)'),
  option('lead', 'MS', 'head start of that host, in milliseconds (default: 50)'),
  option('low-ttl', null, 'send the first probes with a TTL too low to reach the peer'),
  option('neighbour', null, 'add a host behind A’s NAT that uses the same port'),
  option('pause', 'SECONDS', 'idle time after the hosts connect'),
  option('keepalive', 'SECONDS', 'interval between keepalives during the pause'),
  option('birthday', null, 'guess the ports of one symmetric NAT'),
];

/** Seconds as milliseconds, up to a day; `null` where the option is not there. */
function parseDurationMs(input: CommandInput, name: string): number | null {
  if (input.options[name] === undefined) return null;
  return parseIntegerOption(input, name, 0, { min: 1, max: 86_400 }) * 1000;
}

function parseBehavior(input: CommandInput, device: string): Partial<DeviceBehavior> {
  const timeout = parseDurationMs(input, `${device}-timeout`);
  const overrides = {
    mapping: parseChoiceOption(input, `${device}-mapping`, DEPENDENCES),
    filtering: parseChoiceOption(input, `${device}-filtering`, DEPENDENCES),
    ports: parseChoiceOption(input, `${device}-ports`, PORTS),
    input: parseChoiceOption(input, `${device}-early`, EARLY),
    udp: parseChoiceOption(input, `${device}-udp`, UDP),
    timeout: timeout === null ? undefined : { fresh: timeout, answered: timeout },
  };
  return Object.fromEntries(Object.entries(overrides).filter(([, value]) => value !== undefined));
}

/** Parses a flag with an optional device value. */
function parseCarrier(input: CommandInput, name: string): DeviceSpec | undefined {
  if (input.options[name] === undefined) return undefined;
  const { kind, preset } =
    input.options[name] === true
      ? { ...CARRIER, preset: undefined }
      : parseDeviceOption(input, name);
  const carrier: DeviceSpec = preset ? toDeviceSpec(preset) : { kind };
  return { ...carrier, rules: { ...carrier.rules, ...parseBehavior(input, name) } };
}

const SIDES = ['a', 'b'] as const;
const sidesWith = (input: CommandInput, name: string): readonly PeerId[] =>
  SIDES.filter((side) => input.options[`${side}-${name}`] === true);

/** Rounds of probes, and with a birthday as many as its probes take. */
const ROUNDS = { plain: 10, birthday: 50 } as const;
const BIRTHDAY = { sockets: 256, probes: 2048, intervalMs: 10 } as const;
const FAMILIES = toIdentityMap<PairConfig['family']>('ipv4', 'ipv6', 'nat64');
const PROTOCOLS = toIdentityMap<PairConfig['protocol']>('udp', 'tcp');
const RELAYS = toIdentityMap<'tcp' | 'udp' | 'none'>('tcp', 'udp', 'none');

/** Throws `BadInput` that names the invalid option. */
export function parsePairOptions(input: CommandInput): PairConfig {
  const { options } = input;
  const relay = parseChoiceOption(input, 'relay', RELAYS) ?? 'tcp';
  const birthday = options.birthday === true;
  const devices = { a: parseDeviceOption(input, 'a'), b: parseDeviceOption(input, 'b') };
  const plain: PairConfig = {
    ...DEFAULT_PAIR,
    a: devices.a.kind,
    b: devices.b.kind,
    rules: { a: parseBehavior(input, 'a'), b: parseBehavior(input, 'b') },
    family: parseChoiceOption(input, 'family', FAMILIES) ?? 'ipv4',
    protocol: parseChoiceOption(input, 'protocol', PROTOCOLS) ?? 'udp',
    carriers: parseCarriers(input),
    portMapping: sidesWith(input, 'portmap'),
    forwards: sidesWith(input, 'forward'),
    containers: sidesWith(input, 'container'),
    strict: sidesWith(input, 'strict'),
    ports: parsePorts(input),
    waits: parseProbeDelays(input),
    shortFirst: options['low-ttl'] === true,
    neighbour: options.neighbour ? STUN : undefined,
    pause: parseDurationMs(input, 'pause') ?? 0,
    keepalive: parseDurationMs(input, 'keepalive'),
    relay: relay !== 'none',
    relayOver: relay === 'udp' ? 'udp' : 'tcp',
    servers: birthday ? 2 : 1,
    birthday: birthday ? BIRTHDAY : null,
    rounds: birthday ? ROUNDS.birthday : ROUNDS.plain,
  };
  const config = SIDES.reduce(
    (before, side) => applyPresetOption(input, before, side, devices[side]),
    plain,
  );
  rejectIneffectiveOptions(input, config);
  return config;
}

function applyPresetOption(
  { options }: CommandInput,
  config: PairConfig,
  side: PeerId,
  { preset }: DeviceChoice,
): PairConfig {
  if (!preset) return config;
  if (preset.place === 'beyond' && options[`${side}-cgn`] !== undefined) {
    const how = `--${side} linux --${side}-cgn ${preset.id}`;
    throw new BadInput(`--${side} ${preset.id} is a carrier’s NAT itself: write ${how}.`);
  }
  return applyPreset(config, side, preset.id);
}

function parseCarriers(input: CommandInput): PairConfig['carriers'] {
  const shared = parseCarrier(input, 'cgn-shared');
  const turning = shared && { ...shared, rules: { ...shared.rules, hairpin: 'external' as const } };
  const found = {
    a: parseCarrier(input, 'a-cgn'),
    b: parseCarrier(input, 'b-cgn'),
    shared: input.options.hairpin ? turning : shared,
  };
  return Object.fromEntries(Object.entries(found).filter(([, carrier]) => carrier));
}

function parsePorts(input: CommandInput): PairConfig['ports'] {
  const sides = SIDES.filter((side) => input.options[`${side}-port`] !== undefined);
  const range = { min: 1024, max: 65_534 };
  return Object.fromEntries(
    sides.map((side) => [side, parseIntegerOption(input, `${side}-port`, 0, range)]),
  );
}

function parseProbeDelays(input: CommandInput): PairConfig['waits'] {
  const first = parseChoiceOption(input, 'first', toIdentityMap<PeerId>('a', 'b'));
  const lead = parseIntegerOption(input, 'lead', 50, { min: 0, max: 600_000 });
  return first === 'b' ? { a: lead, b: 0 } : { a: 0, b: lead };
}

/** Options that require a device. */
const DEVICE_OPTION_NAMES = [...BEHAVIOR_OPTIONS.map(([name]) => name), 'portmap', 'forward'];

/** Throws `BadInput` for an option without effect, which indicates a misunderstanding. */
function rejectIneffectiveOptions({ options }: CommandInput, config: PairConfig): void {
  for (const side of SIDES) {
    if (getDeviceBehavior(config, side)) continue;
    const ineffective = DEVICE_OPTION_NAMES.find(
      (name) => options[`${side}-${name}`] !== undefined,
    );
    if (!ineffective) continue;
    const peerName = side.toUpperCase();
    throw new BadInput(
      `--${side}-${ineffective} changes nothing: there is no device in front of ${peerName}.`,
    );
  }
  for (const device of ['a-cgn', 'b-cgn', 'cgn-shared']) {
    const ineffective = BEHAVIOR_OPTIONS.find(
      ([name]) => options[`${device}-${name}`] !== undefined,
    );
    if (ineffective && options[device] === undefined) {
      throw new BadInput(`--${device}-${ineffective[0]} changes nothing without --${device}.`);
    }
  }
  if (options.hairpin && !config.carriers.shared) {
    throw new BadInput('--hairpin changes nothing without --cgn-shared: the hosts share no NAT.');
  }
  if (options.neighbour && !getDeviceBehavior(config, 'a')) {
    throw new BadInput('--neighbour changes nothing: there is no device in front of A to share.');
  }
  if (options.keepalive !== undefined && config.pause === 0) {
    throw new BadInput(
      '--keepalive changes nothing without --pause: the connection is never idle.',
    );
  }
}
