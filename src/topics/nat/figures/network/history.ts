import { processInbound } from '../../engine/net/nat-device.ts';
import type { NetEvent, NetState, Packet } from '../../engine/net/types.ts';
import { findAllocation } from '../../engine/traversal/turn.ts';
import type { DropEvent } from '../../engine/traversal/types.ts';
import { assignSlots, nameHole, type Slots } from './slots.ts';

/** What the picture remembers of earlier frames. Each frame extends its predecessor's history. */

/** Frame of any engine that simulates packets. Its events may include those of the network. */
export interface NetFrame {
  readonly state: { readonly net: NetState };
  readonly events: readonly { readonly kind: string }[];
}

export type PacketEvent = Extract<NetEvent, { packet: Packet }>;

export const listPacketEvents = ({ events }: NetFrame): readonly PacketEvent[] =>
  events.filter((event): event is PacketEvent => 'packet' in event);

/** A host or device on a packet's route, with the public port and address there, if they are known. */
export interface Stop {
  readonly node: string;
  readonly port: number | null;
  readonly ip?: string;
  readonly protocol?: Packet['protocol'];
}

export interface Route {
  readonly stops: readonly Stop[];
  /** IDs of the table entries that the packet has used. */
  readonly entries: readonly number[];
}

export interface PastDrop {
  readonly event: DropEvent;
  readonly stops: readonly Stop[];
}

export interface History {
  /** Routes of the packets that are in flight, or that ended in this frame, by packet ID. */
  readonly routes: ReadonlyMap<number, Route>;
  /** Latest drop of each sender, until later events make it obsolete. */
  readonly drops: readonly PastDrop[];
  /** Route on which data or a reply last got from one host to the other. */
  readonly working: Route | null;
  /** Route of the last packet that reached the relay, which the forwarded packet continues. */
  readonly toRelay: Route | null;
  /** Whether a host has sent data to the relay. */
  readonly hasUsedRelay: boolean;
  readonly slots: Readonly<Record<string, Slots>>;
}

const EMPTY_HISTORY: History = {
  routes: new Map(),
  drops: [],
  working: null,
  toRelay: null,
  hasUsedRelay: false,
  slots: {},
};
/** Safe to cache, because a frame has the same predecessors in every branch that shares it. */
const cache = new WeakMap<NetFrame, History>();

export function getHistory(frames: readonly NetFrame[], index: number): History {
  let known = index;
  while (known >= 0 && !cache.has(frames[known]!)) known -= 1;
  let history = known >= 0 ? cache.get(frames[known]!)! : EMPTY_HISTORY;
  for (const frame of frames.slice(known + 1, index + 1)) {
    history = extendHistory(history, frame);
    cache.set(frame, history);
  }
  return history;
}

/** Returns the route of a packet. A device's own packet starts without an event. */
export function getRoute({ routes }: Pick<History, 'routes'>, packet: Packet): Route {
  const { id, by, from, payload } = packet;
  const port = payload.is === 'port-answer' ? (payload.outside?.port ?? null) : from.port;
  return routes.get(id) ?? { stops: [{ node: by, port, ip: from.ip }], entries: [] };
}

/** Returns the route between the hosts that has worked, for as long as all its entries exist. */
export function findWorkingRoute({ tables }: NetState, { working }: History): Route | null {
  const ids = Object.values(tables).flatMap(({ mappings }) =>
    mappings.flatMap(({ id, filterRules }) => [id, ...filterRules.map((rule) => rule.id)]),
  );
  return working?.entries.every((id) => ids.includes(id)) ? working : null;
}

function getStop(net: NetState, event: PacketEvent): Stop | null {
  const { protocol } = event.packet;
  switch (event.kind) {
    case 'receive':
      return { node: event.host, ...event.packet.to };
    case 'grant':
      return { node: event.device, port: event.outside?.port ?? null };
    case 'map': {
      const mapping = net.tables[event.device]!.mappings.find(({ id }) => id === event.mapping);
      return { node: event.device, port: mapping?.outside.port ?? null, protocol };
    }
    case 'pass':
      return { node: event.device, port: event.packet.to.port, protocol };
    case 'rewrite':
      return net.topology.devices[event.device]!.rules.translation === 'clat'
        ? { node: event.device, port: null }
        : null;
    default:
      return null;
  }
}

const DATA_PAYLOADS: readonly string[] = ['data', 'relayed', 'turn-data'];

/** Whether an event shows that a drop no longer describes the situation. */
function supersedes(net: NetState, event: PacketEvent, { event: drop }: PastDrop): boolean {
  const { by, payload } = event.packet;
  if (event.kind === 'emit') return payload.is === 'stun-request';
  if (event.kind === 'map' && event.device === drop.where) {
    const device = net.topology.devices[drop.where]!;
    return processInbound(device, net.tables[drop.where]!, drop.packet, net.now, 0).ok;
  }
  if (event.kind !== 'drop' && event.kind !== 'receive') return false;
  // Relayed data proves the path through the relay, but says nothing about the direct one.
  if (event.kind === 'receive' && by === 'relay' && DATA_PAYLOADS.includes(payload.is))
    return drop.packet.by === 'relay' || drop.packet.to.ip === event.packet.from.ip;
  const isRepeated = by === drop.packet.by && payload.is === drop.packet.payload.is;
  return (
    isRepeated || (event.kind === 'drop' ? by === drop.packet.by : payload.is === 'probe-answer')
  );
}

function extendRoute({ stops, entries }: Route, event: PacketEvent, stop: Stop): Route {
  const entry = 'permission' in event ? [event.permission ?? event.mapping] : [];
  // The second copy of a duplicated packet passes the same stops again.
  const repeated = stops.findIndex(({ node, port }) => node === stop.node && port === stop.port);
  const earlier = repeated > 0 ? stops.slice(0, repeated) : stops;
  return { stops: [...earlier, stop], entries: [...entries, ...entry] };
}

function extendHistory(before: History, frame: NetFrame): History {
  const { net } = frame.state;
  const events = listPacketEvents(frame);
  const routes = new Map(before.routes);
  const isWait = frame.events[0]?.kind === 'wait';
  let { drops, working, toRelay, hasUsedRelay } = before;
  if (isWait) drops = [];
  for (const event of events) {
    const { packet } = event;
    const isData = DATA_PAYLOADS.includes(packet.payload.is);
    let route = getRoute({ routes }, packet);
    if (event.kind === 'emit' && event.host === 'relay' && isData && toRelay)
      route = { ...toRelay, stops: [...toRelay.stops, ...route.stops] };
    drops = drops.filter((drop) => !supersedes(net, event, drop));
    if (event.kind === 'drop') drops = [...drops, { event, stops: route.stops }];
    const stop = getStop(net, event);
    if (stop) route = extendRoute(route, event, stop);
    routes.set(packet.id, route);
    hasUsedRelay ||= packet.payload.is === 'relayed';
    if (event.kind !== 'receive') continue;
    if (event.host === 'relay') toRelay = route;
    else if (isData || packet.payload.is === 'probe-answer') working = route;
  }
  if (net.agents.relay?.is === 'turn-server' && !findAllocation(net)?.permissions.length)
    working = null;
  const live = [...net.queue, ...events].flatMap((each) =>
    'packet' in each ? each.packet.id : [],
  );
  for (const id of routes.keys()) if (!live.includes(id)) routes.delete(id);
  const stops = events.flatMap((event) => getStop(net, event) ?? []);
  const slots = Object.keys(net.tables).map((device) => {
    const used = stops.flatMap(({ node, port, protocol }) =>
      node === device && port !== null ? nameHole(node, port, protocol) : [],
    );
    return [device, assignSlots(net, device, before.slots[device] ?? [], used)];
  });
  return { routes, drops, working, toRelay, hasUsedRelay, slots: Object.fromEntries(slots) };
}
