import { capitalize } from '#core/format.ts';
import { isSettled } from '../connect.ts';
import { formatDeviceKind, getDeviceKind } from '../kinds.ts';
import { formatEndpoint } from '../net/address.ts';
import { getNodeName } from '../net/reasons.ts';
import type { NetEvent, NetState, Packet } from '../net/types.ts';
import type { PeerId } from '../pair.ts';
import { formatDuration } from './action-rules.ts';
import { describeOverrides } from './axes.ts';
import { explainDrop } from './packet-drops.ts';
import { formatPacketName } from './packets.ts';
import type { TraversalState } from './types.ts';
import { describeOutcome } from './verdict.ts';

const formatPort = ({ port: number }: { readonly port: number }): string => `:${number}`;

/** One or two plain sentences: what happened and why. */
export function caption(state: TraversalState, events: readonly NetEvent[]): string {
  if (isSettled(state.net)) return describeOutcome(state);
  const sentences = events.flatMap((event) => describeEvent(state, event) ?? []);
  return sentences.length > 0 ? sentences.join(' ') : describeInitialState(state);
}

function describeInitialState({ config, net }: TraversalState): string {
  const nothing = 'Nothing has been sent.';
  const [a, b] = [describeDevices(config, 'a'), describeDevices(config, 'b')];
  if (config.family === 'nat64') {
    return `A is a phone that has only IPv6, behind its carrier’s NAT64; in front of B: ${b}. ${nothing}`;
  }
  const both = net.topology.devices.carrier?.name;
  const hostName =
    config.family === 'ipv6'
      ? 'Two peers with IPv6 addresses of their own. '
      : both
        ? `Two peers behind one ${both}. `
        : '';
  return `${hostName}In front of A: ${a}; in front of B: ${b}. ${nothing}`;
}

/** Lists a side's devices from inside to outside, by name or else by kind. */
function describeDevices(config: TraversalState['config'], side: PeerId): string {
  const carrier = config.carriers[side];
  const own =
    config[side] === 'none' && carrier
      ? []
      : [config.names?.[side] ?? describeOwnDevice(config, side)];
  return [...own, ...(carrier ? [carrier.name ?? 'carrier’s NAT'] : [])].join(', ');
}

/** “port-restricted cone that lets in by address” */
function describeOwnDevice(config: TraversalState['config'], side: PeerId): string {
  const rules = describeOverrides(config, side).join(' and ');
  return `${formatDeviceKind(getDeviceKind(config[side]))}${rules && ` that ${rules}`}`;
}

function describeEvent(state: TraversalState, event: NetEvent): string | null {
  const { net } = state;
  switch (event.kind) {
    case 'emit':
      return `${capitalize(formatPacketName(net, event.packet))} leaves for ${formatEndpoint(event.packet.to)}.`;
    case 'map':
      return describeMapping(net, event);
    case 'rewrite':
      return describeRewrite(net, event);
    case 'pass':
      return describePass(net, event);
    case 'drop':
      return explainDrop(net, event);
    case 'receive':
      return describeReceipt(net, event.packet, event.host);
    case 'signal':
      return describeSignal(net, event);
    case 'expire':
      return describeExpiry(net, event.rows);
    case 'delay':
      return `${capitalize(formatPacketName(net, event.packet))} is held back for ${formatDuration(event.by)}.`;
    case 'double':
      return `${capitalize(formatPacketName(net, event.packet))} will arrive twice.`;
    case 'reboot':
      return `${capitalize(getNodeName(net.topology, event.device))} has restarted: its table is empty.`;
    case 'grant':
      return event.outside
        ? `${capitalize(getNodeName(net.topology, event.device))} gives out ${formatEndpoint(event.outside)}, open to everybody.`
        : `${capitalize(getNodeName(net.topology, event.device))} has no port to give.`;
    case 'note':
      return event.words;
    case 'wake':
      return describeTimer(net, event);
  }
}

function describeMapping(net: NetState, event: Extract<NetEvent, { kind: 'map' }>): string {
  const device = getNodeName(net.topology, event.device);
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping)!;
  const permission = mapping.filterRules.find(({ id }) => id === event.permission)!;
  const firewall = net.topology.devices[event.device]!.rules.translation === 'firewall';
  const lets = permission.remote === '*' ? 'anybody' : permission.remote;
  const filter = event.opened ? `lets in ${lets} from now on` : `goes on letting in ${lets}`;
  if (firewall || !event.made) return `${capitalize(device)} ${filter}.`;
  const taken = event.taken === null ? '' : ` Port ${event.taken} is taken.`;
  return `${capitalize(device)} shows ${formatEndpoint(mapping.inside)} as ${formatEndpoint(mapping.outside)} outside, and ${filter}.${taken}`;
}

function describeRewrite(net: NetState, event: Extract<NetEvent, { kind: 'rewrite' }>): string {
  const { packet, was, way: direction } = event;
  const name = formatPacketName(net, packet);
  return direction === 'out'
    ? `${capitalize(name)} leaves as ${formatEndpoint(packet.from)}, no longer ${formatEndpoint(was.from)}.`
    : `${capitalize(name)} goes on to ${formatEndpoint(packet.to)}, no longer ${formatEndpoint(was.to)}.`;
}

function describePass(net: NetState, event: Extract<NetEvent, { kind: 'pass' }>): string {
  const device = getNodeName(net.topology, event.device);
  const name = formatPacketName(net, event.packet);
  const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping);
  const permission = mapping?.filterRules.find(({ id }) => id === event.permission);
  if (!permission) return `${capitalize(device)} lets ${name} in: the port was asked for.`;
  if (permission.remote === '*')
    return `${capitalize(device)} lets ${name} in: it lets anybody in at ${formatPort(event.packet.to)}.`;
  return `${capitalize(device)} lets ${name} in: its own side has written to ${permission.remote}.`;
}

function describeReceipt(net: NetState, packet: Packet, host: string): string {
  const name = capitalize(formatPacketName(net, packet));
  const { payload } = packet;
  const hostName = getNodeName(net.topology, host);
  if (payload.is === 'stun-answer')
    return `${name} tells ${hostName} how it looks from outside: ${formatEndpoint(payload.mapped)}.`;
  if (payload.is === 'stun-request')
    return `The server sees ${formatEndpoint(packet.from)}, and answers there.`;
  if (payload.is === 'port-announce')
    return `It has restarted, says ${getNodeName(net.topology, packet.by)} to ${hostName}: it has been up for ${payload.epoch} s.`;
  if (payload.is === 'probe')
    return `${name} reaches ${hostName}, which answers to ${formatEndpoint(packet.from)}.`;
  if (payload.is === 'probe-answer')
    return `${name} reaches ${hostName}: this way works, in both directions.`;
  return `${name} reaches ${host === 'relay' ? 'the relay' : hostName}.`;
}

function describeSignal(net: NetState, event: Extract<NetEvent, { kind: 'signal' }>): string {
  const [from, to] = [getNodeName(net.topology, event.from), getNodeName(net.topology, event.to)];
  const { candidates } = event.signal;
  if (candidates.length === 0) return `${from} has no address to offer ${to}.`;
  return `${to} hears where ${from} can be tried: ${candidates.map((c) => formatEndpoint(c)).join(', ')}.`;
}

function describeExpiry(
  net: NetState,
  rows: Extract<NetEvent, { kind: 'expire' }>['rows'],
): string {
  const [first] = rows;
  if (!first) return '';
  const device = capitalize(getNodeName(net.topology, first.device));
  if (rows.length > 1)
    return `${rows.length} rows are over; ${device} no longer lets in ${first.remote}, among others.`;
  return `${device} no longer lets in ${first.remote === '*' ? 'anybody' : first.remote}: the row is over.`;
}

function describeTimer(
  { topology }: NetState,
  { host, timer }: Extract<NetEvent, { kind: 'wake' }>,
): string {
  const hostName = getNodeName(topology, host);
  if (timer === 'start') return `${hostName} begins.`;
  return timer === 'give-up'
    ? `${hostName} has heard nothing, and gives up.`
    : `${hostName} goes on listening.`;
}
