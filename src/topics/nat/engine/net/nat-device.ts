import type { RandomState } from '#core/random.ts';
import {
  type Endpoint,
  extractIpv4,
  formatEndpoint,
  isSameEndpoint,
  synthesizeIpv6,
} from './address.ts';
import { createForwardedMapping, findPortForward } from './forwarding.ts';
import { assignExternalEndpoint } from './ports.ts';
import type {
  Admission,
  Device,
  DeviceBehavior,
  DropReason,
  EndpointDependence,
  FilterRule,
  Mapping,
  NatTable,
  Packet,
} from './types.ts';

/** Result of processing a packet from the inside. */
export type OutboundResult =
  | {
      readonly ok: true;
      readonly table: NatTable;
      readonly random: RandomState;
      readonly mapping: Mapping;
      readonly permission: FilterRule;
      readonly isNewMapping: boolean;
      readonly isNewRule: boolean;
      readonly conflictingPort: number | null;
    }
  | { readonly ok: false; readonly reason: DropReason };

/**
 * Result of processing a packet from the outside. `local` is the ID of the local flow that a
 * dropped packet created or refreshed.
 */
export type InboundResult =
  | {
      readonly ok: true;
      readonly table: NatTable;
      readonly mapping: Mapping;
      readonly permission: FilterRule | null;
    }
  | {
      readonly ok: false;
      readonly table: NatTable;
      readonly reason: DropReason;
      readonly local: number | null;
    };

/**
 * Returns the part of a remote endpoint that a behavior depends on: `*`, `ip` or `ip:port`. RFC
 * 4787 §4.1, §5.
 */
export function getRemoteScope(behaviour: EndpointDependence, remote: Endpoint): string {
  if (behaviour === 'endpoint-independent') return '*';
  return behaviour === 'address-dependent' ? remote.ip : formatEndpoint(remote);
}

/** Whether a remote scope covers an endpoint. */
const admits = (remote: string, { ip, port }: Endpoint): boolean =>
  remote === '*' || remote === ip || remote === formatEndpoint({ ip, port });

const rewritesNothing = ({ translation }: DeviceBehavior, to: Endpoint): boolean =>
  translation === 'firewall' || (translation === 'nat64' && extractIpv4(to.ip) === null);

/** Returns the destination in the external realm, which NAT64 converts to IPv4. */
export const getExternalDestination = ({ rules }: Device, to: Endpoint): Endpoint => {
  const v4 = rules.translation === 'nat64' ? extractIpv4(to.ip) : null;
  return v4 === null ? to : { ip: v4, port: to.port };
};

/**
 * Finds or creates the mapping of an outbound packet, and opens the filter for replies. New entries
 * take the IDs `nextId` and `nextId + 1`.
 */
export function processOutbound(
  device: Device,
  table: NatTable,
  packet: Packet,
  now: number,
  random: RandomState,
  nextId: number,
): OutboundResult {
  const { rules } = device;
  if (rules.udp === 'blocked' && packet.protocol === 'udp') {
    return { ok: false, reason: { code: 'udp-blocked' } };
  }
  const to = getExternalDestination(device, packet.to);
  const destinationScope = getRemoteScope(rules.mapping, to);
  const found = table.mappings.find(
    (m) =>
      m.protocol === packet.protocol &&
      isSameEndpoint(m.inside, packet.from) &&
      (m.isExplicit ||
        (m.forwarded
          ? isSameEndpoint(m.forwarded.apparentSource, to)
          : m.destinationScope === destinationScope)),
  );
  if (found) {
    const remote = found.forwarded?.remote ?? to;
    return {
      ok: true,
      conflictingPort: null,
      random,
      ...openFilter(device, table, found, remote, now, nextId),
    };
  }
  const plain = rewritesNothing(rules, packet.to);
  const choice = plain
    ? { outside: packet.from, conflictingPort: null, table, random }
    : assignExternalEndpoint(device, table, { ...packet, to }, random);
  if (!choice.outside) return { ok: false, reason: getNoPortReason(rules, packet) };
  const mapping: Mapping = {
    id: nextId,
    protocol: packet.protocol,
    inside: packet.from,
    outside: choice.outside,
    destinationScope,
    createdAt: now,
    expires: now,
    isExplicit: false,
    filterRules: [],
  };
  const grown = { ...choice.table, mappings: [...choice.table.mappings, mapping] };
  return {
    ok: true,
    conflictingPort: choice.conflictingPort,
    random: choice.random,
    ...openFilter(device, grown, mapping, to, now, nextId + 1),
    isNewMapping: true,
  };
}

const getNoPortReason = ({ ports }: DeviceBehavior, { from }: Packet): DropReason =>
  ports === 'static' ? { code: 'port-taken', port: from.port } : { code: 'ports-exhausted' };

/** Opens the filter of a mapping to an endpoint, or keeps it open. */
function openFilter(
  { rules }: Device,
  table: NatTable,
  mapping: Mapping,
  to: Endpoint,
  now: number,
  id: number,
) {
  const remote = getRemoteScope(rules.filtering, to);
  const known = mapping.filterRules.find((p) => p.remote === remote);
  const life = known?.answered ? rules.timeout.answered : rules.timeout.fresh;
  const permission: FilterRule = known
    ? { ...known, expires: Math.max(known.expires, now + life) }
    : { id, remote, createdAt: now, expires: now + life, answered: false };
  const renewed: Mapping = {
    ...mapping,
    expires: Math.max(mapping.expires, permission.expires),
    filterRules: known
      ? mapping.filterRules.map((p) => (p === known ? permission : p))
      : [...mapping.filterRules, permission],
  };
  return {
    table: { ...table, mappings: table.mappings.map((m) => (m === mapping ? renewed : m)) },
    mapping: renewed,
    permission,
    isNewMapping: false,
    isNewRule: !known,
  };
}

/** Matches an inbound packet against mappings, filter rules and port forwards. RFC 4787 §5. */
export function processInbound(
  device: Device,
  table: NatTable,
  packet: Packet,
  now: number,
  nextId: number,
): InboundResult {
  const { rules } = device;
  if (rules.udp === 'blocked' && packet.protocol === 'udp') {
    return { ok: false, table, reason: { code: 'udp-blocked' }, local: null };
  }
  const mapped = table.mappings.filter(
    (m) => m.protocol === packet.protocol && isSameEndpoint(m.outside, packet.to),
  );
  for (const mapping of mapped) {
    if (mapping.isExplicit) return { ok: true, table, mapping, permission: null };
    const permission = mapping.filterRules.find((p) => admits(p.remote, packet.from));
    if (!permission) continue;
    return packet.payload.is === 'refusal'
      ? handleRefusal(table, mapping, permission, packet, now)
      : admitPacket(rules, table, mapping, permission, now);
  }
  const forward = findPortForward(device, packet);
  if (forward) {
    const { fresh } = rules.timeout;
    return {
      ok: true,
      ...createForwardedMapping(fresh, table, packet, forward.inside, now, nextId),
    };
  }
  if (rules.input === 'accept' && rules.translation !== 'firewall') {
    return acceptLocalFlow(rules, table, packet, now, nextId);
  }
  const reason: DropReason =
    mapped.length > 0
      ? { code: 'filtered', filtering: rules.filtering, remote: formatEndpoint(packet.from) }
      : { code: 'no-mapping', outside: formatEndpoint(packet.to) };
  return { ok: false, table, reason, local: null };
}

function admitPacket(
  { refreshInbound, timeout }: DeviceBehavior,
  table: NatTable,
  mapping: Mapping,
  permission: FilterRule,
  now: number,
): InboundResult {
  const expires = refreshInbound
    ? Math.max(permission.expires, now + timeout.answered)
    : permission.expires;
  const used = { ...permission, answered: true, expires };
  const renewed = {
    ...mapping,
    expires: Math.max(mapping.expires, expires),
    filterRules: mapping.filterRules.map((p) => (p === permission ? used : p)),
  };
  return {
    ok: true,
    table: { ...table, mappings: table.mappings.map((m) => (m === mapping ? renewed : m)) },
    mapping: renewed,
    permission: used,
  };
}

/**
 * A reset ends the connection that it belongs to: conntrack’s `SYN_SENT` becomes `CLOSE`, in which
 * it takes no SYN from outside. An ICMP error ends nothing: RFC 4787 REQ-12.
 */
function handleRefusal(
  table: NatTable,
  mapping: Mapping,
  permission: FilterRule,
  { protocol }: Packet,
  now: number,
): InboundResult {
  if (protocol === 'udp') return { ok: true, table, mapping, permission };
  const over = { ...permission, expires: now };
  const filterRules = mapping.filterRules.map((p) => (p === permission ? over : p));
  const closed = { ...mapping, filterRules };
  const mappings = table.mappings.map((m) => (m === mapping ? closed : m));
  return { ok: true, table: { ...table, mappings }, mapping: closed, permission: over };
}

/** Records a flow to the device itself: no socket listens, but the flow occupies its tuple. */
function acceptLocalFlow(
  rules: DeviceBehavior,
  table: NatTable,
  packet: Packet,
  now: number,
  nextId: number,
): InboundResult {
  const known = table.localFlows.find(
    (flow) =>
      flow.protocol === packet.protocol &&
      isSameEndpoint(flow.remote, packet.from) &&
      isSameEndpoint(flow.outside, packet.to),
  );
  const flow = {
    id: known?.id ?? nextId,
    protocol: packet.protocol,
    remote: packet.from,
    outside: packet.to,
    expires: now + rules.timeout.fresh,
  };
  const others = table.localFlows.filter((other) => other !== known);
  return {
    ok: false,
    table: { ...table, localFlows: [...others, flow] },
    reason: { code: 'to-the-device', remote: formatEndpoint(packet.from) },
    local: flow.id,
  };
}

/** Applies a mapping to an outbound packet's header. */
export function rewriteOutbound(device: Device, packet: Packet, mapping: Mapping): Packet {
  const to = mapping.forwarded?.remote ?? getExternalDestination(device, packet.to);
  return { ...packet, from: mapping.outside, to };
}

/** Applies a mapping to an inbound packet's header, and records the admission. */
export function rewriteInbound(
  { id, rules }: Device,
  packet: Packet,
  { inside, isExplicit, forwarded: byHand }: Mapping,
): Packet {
  const changes =
    rules.translation === 'nat64' && inside.ip.includes(':') && !packet.from.ip.includes(':');
  const sender = byHand?.apparentSource ?? packet.from;
  const from = changes ? { ...sender, ip: synthesizeIpv6(sender.ip) } : sender;
  const entry: Admission = { device: id, by: isExplicit || byHand ? 'asked' : 'traffic' };
  return { ...packet, from, to: inside, entered: [...packet.entered, entry] };
}

/** Translates a packet as a CLAT does; `null` if an address has no counterpart. RFC 6877. */
export function translateStateless(
  packet: Packet,
  v6: string,
  v4: string,
  direction: 'leave' | 'enter',
): Packet | null {
  const { from, to } = packet;
  if (direction === 'leave') {
    if (to.ip.includes(':')) return null;
    return { ...packet, from: { ...from, ip: v6 }, to: { ...to, ip: synthesizeIpv6(to.ip) } };
  }
  const source = extractIpv4(from.ip);
  if (source === null) return null;
  return { ...packet, from: { ...from, ip: source }, to: { ...to, ip: v4 } };
}

/** Creates or renews an explicit mapping, on the requested port or another free one. */
export function grantPortMapping(
  device: Device,
  table: NatTable,
  packet: Packet,
  now: number,
  { random, nextId }: { readonly random: RandomState; readonly nextId: number },
): { readonly table: NatTable; readonly random: RandomState; readonly outside: Endpoint | null } {
  const { payload } = packet;
  if (payload.is !== 'port-request') return { table, random, outside: null };
  const { protocol } = payload;
  const inside = { ip: packet.from.ip, port: payload.inside };
  const expires = now + payload.lifetime * 1000;
  // An existing endpoint-independent mapping becomes explicit.
  const mine = (m: Mapping) =>
    (m.isExplicit || m.destinationScope === '*') &&
    m.protocol === protocol &&
    isSameEndpoint(m.inside, inside);
  const known = table.mappings.find(mine);
  if (known) {
    const kept = { ...known, expires, isExplicit: true, filterRules: [] };
    const mappings = table.mappings.map((m) => (m === known ? kept : m));
    return { table: { ...table, mappings }, random, outside: known.outside };
  }
  const asks = { ...packet, protocol, from: inside };
  const kept = { ...device, rules: { ...device.rules, ports: 'preserve' as const } };
  // A firewall has no port to give: it opens the host’s own.
  const choice =
    device.pool.length === 0
      ? { outside: inside, table, random }
      : assignExternalEndpoint(kept, table, asks, random);
  if (!choice.outside) return { table, random, outside: null };
  const mapping: Mapping = {
    id: nextId,
    protocol,
    inside,
    outside: choice.outside,
    destinationScope: '*',
    createdAt: now,
    expires,
    isExplicit: true,
    filterRules: [],
  };
  const grown = { ...choice.table, mappings: [...choice.table.mappings, mapping] };
  return { table: grown, random: choice.random, outside: choice.outside };
}
