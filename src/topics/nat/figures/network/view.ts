import { capitalize } from '#core/format.ts';
import { getDeviceKind } from '../../engine/kinds.ts';
import { formatEndpoint } from '../../engine/net/address.ts';
import { formatDropReason } from '../../engine/net/reasons.ts';
import type { FilterRule, Mapping, NetEvent, NetState } from '../../engine/net/types.ts';
import { RELAY, STUN } from '../../engine/pair.ts';
import { formatPacketName } from '../../engine/traversal/packets.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { computeLanes, getLaneSide, type Lanes, type PeerId, SIDES } from './lanes.ts';
import { buildTraces, type PacketTrace } from './traces.ts';

/** A row of a device’s table, as it is shown. */
export interface RowView {
  readonly id: number;
  /** Owner of the admitted address: STUN server, peer A or B, relay, unknown, or any. */
  readonly badge: 'S' | 'A' | 'B' | 'R' | '?' | '∗';
  readonly remote: string;
  /** Display name of the admitted address's owner; may be empty. */
  readonly remoteName: string;
  /** Formatted time until expiry, rounded down. */
  readonly timeLeft: string;
  readonly timeLeftShare: number;
  readonly note: string;
  readonly tone: 'plain' | 'active';
}

export interface MappingView {
  readonly id: number;
  readonly inside: string;
  readonly outside: string;
  readonly rows: readonly RowView[];
  readonly isExplicit: boolean;
}

export interface DeviceView {
  readonly id: string;
  readonly side: PeerId | null;
  readonly name: string;
  /** The kind, where a reader may choose it. */
  readonly kind: string | null;
  readonly firewall: boolean;
  /** Description of a stateless translator (CLAT); `null` for other devices. */
  readonly translationLabel?: string | null;
  readonly mappings: readonly MappingView[];
  readonly hiddenMappingCount: number;
  readonly lastTone: 'plain' | 'danger';
  /** Packet that the device dropped recently; `null` for none. */
  readonly recentDrop: { readonly title: string; readonly reason: string } | null;
}

export interface HeaderView {
  readonly from: string;
  readonly originalFrom: string | null;
  readonly to: string;
  readonly translatedTo: string | null;
}

export interface NetworkView {
  readonly now: number;
  readonly lanes: Lanes;
  readonly peers: Readonly<
    Record<PeerId, { readonly address: string; readonly remoteEndpoint: string | null }>
  >;
  /** Name and endpoint of the most recently contacted server. */
  readonly server: { readonly name: string; readonly at: string };
  readonly devices: readonly DeviceView[];
  readonly traces: readonly PacketTrace[];
  /** The addresses of servers, not of peers. */
  readonly servers: readonly string[];
  /** The packet that this frame is about. */
  readonly currentPacketId: number | null;
  readonly header: HeaderView | null;
}

/** Mappings shown per device; the oldest are hidden. */
const MAX_MAPPINGS = 3;

export function createNetworkView(frames: readonly TraversalFrame[], index: number): NetworkView {
  const { state, events } = frames[index]!;
  const { net } = state;
  const lanes = computeLanes(net);
  const traces = buildTraces(frames, index, lanes);
  const event = events.findLast((e) => 'packet' in e);
  const currentPacketId = event && 'packet' in event ? event.packet.id : null;
  const devices = Object.keys(net.topology.devices).map((id) =>
    deviceView(frames, index, id, lanes, event),
  );
  return {
    now: net.now,
    lanes,
    peers: { a: peerView(net, 'a'), b: peerView(net, 'b') },
    server: serverView(frames, index),
    devices,
    traces,
    servers: ['stun', 'relay'].flatMap((id) => {
      const host = net.topology.hosts[id];
      return host ? [host.ip, ...(host.additionalIps ?? [])] : [];
    }),
    currentPacketId,
    header: event ? createHeaderView(event) : null,
  };
}

const listUdpMappings = ({ tables }: NetState, device: string): readonly Mapping[] =>
  tables[device]?.mappings.filter(({ protocol }) => protocol === 'udp') ?? [];

/** Returns the largest number of rows that a device's table shows during a run. */
export const countMaxRows = (frames: readonly TraversalFrame[], device: string): number =>
  Math.max(
    ...frames.map(({ state }) =>
      listUdpMappings(state.net, device)
        .slice(-MAX_MAPPINGS)
        .reduce(
          (sum, { isExplicit, filterRules }) => sum + (isExplicit ? 1 : filterRules.length),
          0,
        ),
    ),
  );

const FOR_RELAY: readonly string[] = ['syn', 'syn-ack', 'relayed'];

function serverView(frames: readonly TraversalFrame[], index: number): NetworkView['server'] {
  const { stun, relay } = frames[index]!.state.net.topology.hosts;
  const kinds = frames
    .slice(0, index + 1)
    .findLast(({ events }) => events.some(isForServer))
    ?.events.flatMap((e) => ('packet' in e ? e.packet.payload.is : []));
  return relay && kinds?.some((is) => FOR_RELAY.includes(is))
    ? { name: 'relay', at: formatEndpoint({ ip: relay.ip, port: RELAY.port }) }
    : { name: 'STUN server', at: formatEndpoint({ ip: stun!.ip, port: STUN.port }) };
}

function isForServer(event: NetEvent): boolean {
  if (!('packet' in event)) return false;
  const { is } = event.packet.payload;
  return is.startsWith('stun') || FOR_RELAY.includes(is);
}

function peerView(net: NetState, side: PeerId) {
  const { ip } = net.topology.hosts[side]!;
  const agent = net.agents[side]!;
  const [port, description] =
    agent.is === 'puncher' ? [portOf(net, side), agent.remoteDescription] : [0, null];
  const remoteEndpoint =
    agent.is === 'puncher' && agent.path ? agent.path.to : description?.candidates[0];
  return {
    address: formatEndpoint({ ip, port }),
    remoteEndpoint: remoteEndpoint ? formatEndpoint(remoteEndpoint) : null,
  };
}

const portOf = ({ topology }: NetState, side: PeerId): number => {
  const { agent } = topology.hosts[side]!;
  return agent.is === 'puncher' ? agent.port : 0;
};

function deviceView(
  frames: readonly TraversalFrame[],
  index: number,
  id: string,
  lanes: Lanes,
  event: NetEvent | undefined,
): DeviceView {
  const { state } = frames[index]!;
  const { net } = state;
  const device = net.topology.devices[id]!;
  const side = getLaneSide(lanes, id);
  const udp = listUdpMappings(net, id);
  const visible = udp.slice(-MAX_MAPPINGS);
  const drop = findRecentDrop(frames, index, id);
  const home = side !== null && id === `nat-${side}` && device.rules.translation !== 'nat64';
  return {
    id,
    side,
    name: capitalize(device.name),
    kind: home ? getDeviceKind(state.config[side]).id : null,
    firewall: device.rules.translation === 'firewall',
    translationLabel:
      device.rules.translation === 'clat' ? `IPv4 inside, ${device.pool[0]} outside` : null,
    mappings: visible.map((m) => mappingView(net, m, event, id)),
    hiddenMappingCount: udp.length - visible.length,
    lastTone: event?.kind === 'drop' && event.where === id ? 'danger' : 'plain',
    recentDrop: drop && {
      title: `${capitalize(formatPacketName(net, drop.packet))} died here at ${drop.at} ms`,
      reason: drop.reason,
    },
  };
}

const DROP_VISIBLE_MS = 100;

function findRecentDrop(frames: readonly TraversalFrame[], index: number, id: string) {
  const { now } = frames[index]!.state.net;
  for (let i = index; i >= 0; i -= 1) {
    const { state, events } = frames[i]!;
    if (now - state.net.now > DROP_VISIBLE_MS || state.net.now > now) return null;
    const drop = events.find((e) => e.kind === 'drop' && e.where === id);
    if (drop?.kind === 'drop') {
      return { packet: drop.packet, at: state.net.now, reason: formatDropReason(drop.reason) };
    }
  }
  return null;
}

function mappingView(
  net: NetState,
  mapping: Mapping,
  event: NetEvent | undefined,
  device: string,
): MappingView {
  const { id, inside, outside, filterRules, isExplicit } = mapping;
  return {
    id,
    inside: formatEndpoint(inside),
    outside: formatEndpoint(outside),
    isExplicit,
    rows: isExplicit
      ? [createExplicitRow(net, mapping)]
      : filterRules.map((p) => rowView(net, p, event, device)),
  };
}

/** Creates the row of an explicit mapping, which admits any source. */
function createExplicitRow({ now }: NetState, { id, createdAt, expires }: Mapping): RowView {
  const left = Math.max(0, expires - now);
  return {
    id,
    badge: '∗',
    remote: 'anybody',
    remoteName: '',
    timeLeft: `${Math.floor(left / 60_000)} min`,
    timeLeftShare: left / Math.max(1, expires - createdAt),
    note: `asked for at ${createdAt} ms`,
    tone: 'plain',
  };
}

function rowView(
  net: NetState,
  { id, remote, expires, createdAt }: FilterRule,
  event: NetEvent | undefined,
  device: string,
): RowView {
  const { timeout } = net.topology.devices[device]!.rules;
  const left = Math.max(0, expires - net.now);
  const touched =
    (event?.kind === 'map' || event?.kind === 'pass') &&
    event.device === device &&
    event.permission === id;
  const badge = getBadge(net, remote);
  return {
    id,
    badge,
    remote: remote === '*' ? 'anybody' : remote,
    remoteName: describeRemote(net, badge, remote),
    timeLeft: `${(Math.floor(left / 100) / 10).toFixed(1)} s`,
    timeLeftShare: left / (left > timeout.fresh ? timeout.answered : timeout.fresh),
    note: `added at ${createdAt} ms`,
    tone: touched ? 'active' : 'plain',
  };
}

/**
 * Names an admitted address, and marks a peer's STUN-reported port that the peer does not send
 * from.
 */
function describeRemote(net: NetState, badge: RowView['badge'], remote: string): string {
  if (badge === 'S') return 'the STUN server';
  if (badge === 'R') return 'the relay';
  if (badge !== 'A' && badge !== 'B') return '';
  const own = net.tables[`nat-${badge.toLowerCase()}`]?.mappings ?? [];
  const seen = own.find(({ outside }) => formatEndpoint(outside) === remote);
  const used = seen?.filterRules.some((row) => getBadge(net, row.remote) !== 'S') ?? true;
  return used || own.length < 2 ? badge : `${badge}, as the server saw it`;
}

function getBadge({ topology }: NetState, remote: string): RowView['badge'] {
  if (remote === '*') return '∗';
  const ip = remote.replace(/\]?:\d+$/, '').replace(/^\[/, '');
  const { stun, relay } = topology.hosts;
  if (stun && [stun.ip, ...(stun.additionalIps ?? [])].includes(ip)) return 'S';
  if (relay?.ip === ip) return 'R';
  for (const side of SIDES) {
    const own = Object.values(topology.devices).filter(({ id }) => id.endsWith(`-${side}`));
    const ips = [topology.hosts[side]!.ip, ...own.flatMap(({ pool }) => pool)];
    if (ips.includes(ip)) return side === 'a' ? 'A' : 'B';
  }
  return '?';
}

function createHeaderView(event: NetEvent): HeaderView | null {
  if (!('packet' in event)) return null;
  const { from, to } = event.packet;
  const plain = {
    from: formatEndpoint(from),
    to: formatEndpoint(to),
    originalFrom: null,
    translatedTo: null,
  };
  if (event.kind !== 'rewrite') return plain;
  return event.way === 'out'
    ? { ...plain, originalFrom: formatEndpoint(event.was.from) }
    : { ...plain, to: formatEndpoint(event.was.to), translatedTo: formatEndpoint(to) };
}
