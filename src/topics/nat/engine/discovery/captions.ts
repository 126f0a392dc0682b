import { capitalize } from '#core/format.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { formatDropReason } from '../net/reasons.ts';
import type { NetEvent, NetState, Packet } from '../net/types.ts';
import { getDiscoveryClient } from './discover.ts';
import { explainWrongVerdict, formatVerdict, getFinding } from './findings.ts';
import { inferBehavior, type TestId, type TestRun } from './tests.ts';
import type { DiscoveryEvent, DiscoveryState } from './types.ts';

/** Test names from RFC 5780 §4.3 and §4.4. */
export const TEST_NAMES: Readonly<Record<TestId, string>> = {
  'mapping-1': 'Mapping test I',
  'mapping-2': 'Mapping test II',
  'mapping-3': 'Mapping test III',
  'filtering-2': 'Filtering test II',
  'filtering-3': 'Filtering test III',
};

/** Describes a frame: the running test, its events, and their conclusion. */
export function caption(state: DiscoveryState, events: readonly DiscoveryEvent[]): string {
  const sentences = events.flatMap((event) => describeEvent(state, event) ?? []);
  return sentences.length > 0 ? sentences.join(' ') : describeInitialState(state);
}

function describeInitialState({ config }: DiscoveryState): string {
  const front = formatDeviceKind(getDeviceKind(config.kind));
  return `In front of a host: ${front}. It will ask a STUN server, which has two addresses and two ports, five questions at most.`;
}

function describeEvent(state: DiscoveryState, event: DiscoveryEvent): string | null {
  const { net } = state;
  switch (event.kind) {
    case 'emit':
      return event.host === 'host'
        ? describeRequest(net, event.packet)
        : describeResponse(net, event.packet);
    case 'map':
      return describeMapping(net, event);
    case 'rewrite':
      return event.way === 'out'
        ? `The question leaves as ${formatEndpoint(event.packet.from)}, no longer ${formatEndpoint(event.was.from)}.`
        : `The answer goes on to ${formatEndpoint(event.packet.to)}, no longer ${formatEndpoint(event.was.to)}.`;
    case 'pass':
      return describePass(net, event);
    case 'drop':
      return describeDrop(net, event);
    case 'receive':
      return describeReceipt(state, event);
    case 'expire':
      return 'A row of the table is over.';
    case 'answered':
    case 'silence':
      return describeTestResult(getDiscoveryClient(net).tests, event.test, state.config.patience);
    case 'verdict':
      return describeVerdict(state);
    default:
      return null;
  }
}

const formatDevice = ({ topology }: NetState): string =>
  `the ${topology.devices.nat?.name ?? 'host'}`;
const getLatestTest = (net: NetState): TestRun => getDiscoveryClient(net).tests.at(-1)!;
const ORDINALS = ['first', 'second', 'third', 'fourth', 'fifth', 'sixth', 'seventh'];

function describeRequest(net: NetState, { to }: Packet): string {
  const { id, from, change, expectedSource, sentAt } = getLatestTest(net);
  const name = TEST_NAMES[id];
  if (sentAt.length > 1) {
    return `No answer yet: the host sends ${name.charAt(0).toLowerCase()}${name.slice(1)} a ${ORDINALS[sentAt.length - 1]} time.`;
  }
  if (!change) {
    return `${name}: from port ${from.port} the host asks ${formatEndpoint(to)} how it looks from there.`;
  }
  const what = change.ip ? 'other address and other port' : 'other port';
  return `${name}: from port ${from.port} the host asks ${formatEndpoint(to)} to answer from its ${what}, ${formatEndpoint(expectedSource)}.`;
}

function describeResponse(net: NetState, { from, by }: Packet): string {
  const { change, from: own } = getLatestTest(net);
  if (!change || by !== 'stun')
    return `The server answers from ${formatEndpoint(from)}, where it was asked.`;
  const written = listDestinations(net, own.port);
  const known = written.some(({ ip }) => ip === from.ip);
  const which = known
    ? 'an address that this port has written to, at another port'
    : 'an address that this port has never written to';
  return `The server answers from ${formatEndpoint(from)}: ${which}.`;
}

const listDestinations = (net: NetState, port: number) =>
  getDiscoveryClient(net)
    .tests.filter(({ from }) => from.port === port)
    .map(({ to }) => to);

function describeMapping(net: NetState, event: Extract<NetEvent, { kind: 'map' }>): string {
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping)!;
  const { remote } = mapping.filterRules.find(({ id }) => id === event.permission)!;
  const device = capitalize(formatDevice(net));
  const lets = remote === '*' ? 'anybody' : remote;
  const filter = event.opened ? `lets in ${lets} from now on` : `goes on letting in ${lets}`;
  const firewall = net.topology.devices[event.device]!.rules.translation === 'firewall';
  if (firewall) return `${device} ${filter}.`;
  if (event.made) {
    return `${device} makes a mapping from port ${mapping.inside.port} to ${formatEndpoint(mapping.outside)}, and ${filter}.`;
  }
  return `${device} has a mapping for this, to ${formatEndpoint(mapping.outside)}, and ${filter}.`;
}

function describePass(net: NetState, event: Extract<NetEvent, { kind: 'pass' }>): string {
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping);
  const permission = mapping?.filterRules.find(({ id }) => id === event.permission);
  const device = capitalize(formatDevice(net));
  if (!permission || permission.remote === '*') {
    return `${device} lets the answer in: it lets anybody in at port ${event.packet.to.port}.`;
  }
  return `${device} lets the answer in: its own side has written to ${permission.remote}.`;
}

function describeDrop(net: NetState, event: Extract<NetEvent, { kind: 'drop' }>): string {
  const what = event.packet.by === 'host' ? 'question' : 'answer';
  const { code } = event.reason;
  if (code === 'lost' || code === 'by-hand') {
    return `The ${what} is ${formatDropReason(event.reason)}. The host cannot tell that from a filter.`;
  }
  return `The ${what} dies at ${formatDevice(net)}: ${formatDropReason(event.reason)}.`;
}

function describeReceipt(
  { net }: DiscoveryState,
  { host, packet }: Extract<NetEvent, { kind: 'receive' }>,
): string | null {
  if (host === 'stun') return `The server sees ${formatEndpoint(packet.from)}, and answers there.`;
  const { payload } = packet;
  const { response } = getLatestTest(net);
  // The `answered` event describes this response.
  if (response?.at === net.now && payload.is === 'stun-answer') return null;
  return 'This answer is no longer waited for.';
}

function describeTestResult(tests: readonly TestRun[], id: TestId, patience: number): string {
  const run = tests.find((test) => test.id === id)!;
  const name = TEST_NAMES[id];
  const { conclusion } = getFinding(tests, id)!;
  if (!run.response) return `${name}: no answer in ${patience / 1000} s. ${conclusion}.`;
  const seen = run.change ? '' : `, and the host looks like ${formatEndpoint(run.response.mapped)}`;
  const { other, mapped } = run.response;
  const first = tests.find((test) => test.id === 'mapping-1')!.response;
  if (id === 'mapping-2' && first && mapped.ip !== run.from.ip) {
    const [before, now] = [formatEndpoint(first.mapped), formatEndpoint(mapped)];
    return before === now
      ? `Both servers see ${now}. The port stays, so this NAT is easy.`
      : `The first server saw ${before}, the second sees ${now}. Another port for each: this NAT is hard.`;
  }
  const more =
    id === 'mapping-1'
      ? ` The answer names the server’s other address, too: ${formatEndpoint(other)}.`
      : '';
  return `${name}: an answer from ${formatEndpoint(run.expectedSource)}${seen}. ${conclusion}.${more}`;
}

function describeVerdict(state: DiscoveryState): string {
  const verdict = inferBehavior(getDiscoveryClient(state.net).tests);
  if (verdict.mapping === 'unknown' && verdict.filtering === 'unknown') {
    return 'So neither mapping nor filtering can be told.';
  }
  const [mapping, filtering] = formatVerdict(verdict);
  const map = verdict.mapping === 'none' ? 'no NAT' : `${mapping} mapping`;
  const both = mapping === filtering ? `${map} and filtering` : `${map}, ${filtering} filtering`;
  const discrepancy = explainWrongVerdict(state);
  return `Verdict: ${both}.${discrepancy ? ` ${discrepancy}` : ''}`;
}
