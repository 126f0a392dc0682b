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
  return `A host tests its router (${front}) against a STUN server with two addresses and two ports.`;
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
        ? `The NAT rewrites the request’s source from ${formatEndpoint(event.was.from)} to ${formatEndpoint(event.packet.from)}.`
        : `The NAT rewrites the response’s destination from ${formatEndpoint(event.was.to)} to ${formatEndpoint(event.packet.to)}.`;
    case 'pass':
      return describePass(net, event);
    case 'drop':
      return describeDrop(net, event);
    case 'receive':
      return describeReceipt(state, event);
    case 'expire':
      return 'An idle entry expires.';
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
    return `${name}: no response has arrived, so the host sends the request a ${ORDINALS[sentAt.length - 1]} time.`;
  }
  if (!change) {
    return `${name}: the host sends a STUN request from port ${from.port} to ${formatEndpoint(to)}.`;
  }
  const what = change.ip ? 'other address and port' : 'other port';
  return `${name}: the host asks ${formatEndpoint(to)} to respond from its ${what}, ${formatEndpoint(expectedSource)}.`;
}

function describeResponse(net: NetState, { from, by }: Packet): string {
  const { change, from: own } = getLatestTest(net);
  if (!change || by !== 'stun')
    return `The server responds from ${formatEndpoint(from)}, where it received the request.`;
  const written = listDestinations(net, own.port);
  const known = written.some(({ ip }) => ip === from.ip);
  const which = known
    ? 'a different port of an address that this socket has sent to'
    : 'an address that this socket has never sent to';
  return `The server responds from ${formatEndpoint(from)}, ${which}.`;
}

const listDestinations = (net: NetState, port: number) =>
  getDiscoveryClient(net)
    .tests.filter(({ from }) => from.port === port)
    .map(({ to }) => to);

function describeMapping(net: NetState, event: Extract<NetEvent, { kind: 'map' }>): string {
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping)!;
  const { remote } = mapping.filterRules.find(({ id }) => id === event.permission)!;
  const device = capitalize(formatDevice(net));
  const source = remote === '*' ? 'any source' : remote;
  const filter = `${event.opened ? 'now' : 'still'} accepts packets from ${source}`;
  const firewall = net.topology.devices[event.device]!.rules.translation === 'firewall';
  if (firewall) return `${device} ${filter}.`;
  if (event.made) {
    return `${device} creates a mapping from port ${mapping.inside.port} to ${formatEndpoint(mapping.outside)}, and ${filter}.`;
  }
  return `${device} reuses the mapping to ${formatEndpoint(mapping.outside)}, and ${filter}.`;
}

function describePass(net: NetState, event: Extract<NetEvent, { kind: 'pass' }>): string {
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping);
  const permission = mapping?.filterRules.find(({ id }) => id === event.permission);
  const device = capitalize(formatDevice(net));
  if (!permission || permission.remote === '*') {
    return `${device} accepts the response, because port ${event.packet.to.port} accepts any source.`;
  }
  return `${device} accepts the response, because it has an entry for ${permission.remote}.`;
}

function describeDrop(net: NetState, event: Extract<NetEvent, { kind: 'drop' }>): string {
  const what = event.packet.by === 'host' ? 'request' : 'response';
  const { code } = event.reason;
  if (code === 'lost' || code === 'by-hand') {
    return `The ${what} is lost in transit. The host cannot distinguish packet loss from filtering.`;
  }
  return `${capitalize(formatDevice(net))} drops the ${what}, because ${formatDropReason(event.reason)}.`;
}

function describeReceipt(
  { net }: DiscoveryState,
  { host, packet }: Extract<NetEvent, { kind: 'receive' }>,
): string | null {
  if (host === 'stun')
    return `The server receives the request from ${formatEndpoint(packet.from)}, and responds to that address.`;
  const { payload } = packet;
  const { response } = getLatestTest(net);
  // The `answered` event describes this response.
  if (response?.at === net.now && payload.is === 'stun-answer') return null;
  return 'The host ignores a response that it no longer expects.';
}

function describeTestResult(tests: readonly TestRun[], id: TestId, patience: number): string {
  const run = tests.find((test) => test.id === id)!;
  const name = TEST_NAMES[id];
  const { conclusion } = getFinding(tests, id)!;
  if (!run.response) return `${name}: no response in ${patience / 1000} s. ${conclusion}.`;
  const { mapped } = run.response;
  const first = tests.find((test) => test.id === 'mapping-1')!.response;
  if (id === 'mapping-2' && first && mapped.ip !== run.from.ip) {
    const [before, now] = [formatEndpoint(first.mapped), formatEndpoint(mapped)];
    return before === now
      ? `Both servers report ${now}, so the mapping is endpoint-independent (an easy NAT).`
      : `The servers report ${before} and ${now}, so the mapping is endpoint-dependent (a hard, or symmetric, NAT).`;
  }
  const result = run.change
    ? `a response arrives from ${formatEndpoint(run.expectedSource)}`
    : `the server reports ${formatEndpoint(mapped)}`;
  return `${name}: ${result}. ${conclusion}.`;
}

function describeVerdict(state: DiscoveryState): string {
  const verdict = inferBehavior(getDiscoveryClient(state.net).tests);
  if (verdict.mapping === 'unknown' && verdict.filtering === 'unknown') {
    return 'Without responses, the tests cannot determine the mapping or the filtering.';
  }
  const [mapping, filtering] = formatVerdict(verdict);
  const map = verdict.mapping === 'none' ? 'no NAT' : `${mapping} mapping`;
  const both = mapping === filtering ? `${map} and filtering` : `${map}, ${filtering} filtering`;
  const discrepancy = explainWrongVerdict(state);
  return `Verdict: ${both}.${discrepancy ? ` ${discrepancy}` : ''}`;
}
