import { type Endpoint, formatEndpoint, isSameEndpoint } from './address.ts';
import type { Device, FilterRule, Mapping, NatTable, Packet, PortForward } from './types.ts';

/** Returns the manual port forward that matches an inbound packet, if any. */
export const findPortForward = (
  { forwards, pool }: Device,
  { to }: Packet,
): PortForward | undefined =>
  forwards?.find(
    ({ port, inside }) => port === to.port && (pool.length > 0 || inside.ip === to.ip),
  );

/**
 * Creates the mapping for a packet to a forwarded port, which admits any source. The mapping comes
 * first in the table, so that replies leave from that port. It and its filter rule take the IDs
 * `nextId` and `nextId + 1`.
 */
export function createForwardedMapping(
  lifetimeMs: number,
  table: NatTable,
  packet: Packet,
  inside: Endpoint,
  now: number,
  nextId: number,
) {
  const remote = formatEndpoint(packet.from);
  const expires = now + lifetimeMs;
  const permission: FilterRule = {
    id: nextId + 1,
    remote,
    createdAt: now,
    expires,
    answered: false,
  };
  const mapping: Mapping = {
    id: nextId,
    protocol: packet.protocol,
    inside,
    outside: packet.to,
    destinationScope: remote,
    createdAt: now,
    expires,
    isExplicit: false,
    forwarded: { remote: packet.from, apparentSource: getApparentSource(table, packet, inside) },
    filterRules: [permission],
  };
  return { table: { ...table, mappings: [mapping, ...table.mappings] }, mapping, permission };
}

/**
 * Returns the source endpoint that the internal host sees. If the host already has a flow to the
 * sender through another external port, replies would be ambiguous, so Linux rewrites the source
 * port (`get_unique_tuple`): at random there, to the next port here.
 */
function getApparentSource(
  { mappings }: NatTable,
  { from, protocol }: Packet,
  inside: Endpoint,
): Endpoint {
  const hasConflict = mappings.some(
    (m) =>
      m.protocol === protocol &&
      isSameEndpoint(m.inside, inside) &&
      m.filterRules.some(({ remote }) => remote === formatEndpoint(from)),
  );
  return hasConflict ? { ...from, port: from.port === 65_535 ? 1024 : from.port + 1 } : from;
}
