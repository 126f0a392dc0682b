import { capitalize } from '#core/format.ts';
import { type Endpoint, formatEndpoint, isSameEndpoint } from '../net/address.ts';
import { formatDropReason, getNodeName } from '../net/reasons.ts';
import type { NetEvent, NetState } from '../net/types.ts';
import { formatPacketName } from './packets.ts';

type Drop = Extract<NetEvent, { kind: 'drop' }>;

/** Prefix of the addresses that the simulated carriers give to their customers (RFC 6598). */
const CARRIER_PREFIX = '100.64.';

const getPortSuffix = (address: string): string => address.slice(address.lastIndexOf(':'));
const admits = (remote: string, { ip, port }: Endpoint): boolean =>
  remote === '*' || remote === ip || remote === formatEndpoint({ ip, port });

/** Returns the caption of a drop, with the NAT table entry that explains it. */
export function explainDrop(net: NetState, event: Drop): string {
  const { packet, where, reason } = event;
  const name = formatPacketName(net, packet);
  const at =
    net.topology.devices[where] || net.topology.hosts[where]
      ? getNodeName(net.topology, where)
      : '';
  const plain = `${capitalize(name)} dies at ${at || 'the network'}: ${formatDropReason(reason)}.`;
  if (reason.code === 'no-route' && reason.ip.startsWith(CARRIER_PREFIX))
    return `${capitalize(name)} dies: the internet knows no way to ${reason.ip}.`;
  if (reason.code !== 'filtered' && reason.code !== 'no-mapping') return plain;
  const sender = getNodeName(net.topology, packet.by);
  const rules = net.tables[where]!.mappings.flatMap(({ protocol, outside, filterRules }) =>
    protocol === packet.protocol ? filterRules.map(({ remote }) => ({ outside, remote })) : [],
  );
  const elsewhere = rules.find(
    ({ outside, remote }) => !isSameEndpoint(outside, packet.to) && admits(remote, packet.from),
  );
  if (elsewhere) {
    const other = net.topology.hosts[packet.by === 'a' ? 'b' : 'a'];
    return `${sender} knocks at :${packet.to.port}, where the server saw ${other!.name}. But for ${sender}, ${at} has opened another port, :${elsewhere.outside.port}, and nobody has told ${sender}.`;
  }
  const near = rules.find(
    ({ outside, remote }) =>
      isSameEndpoint(outside, packet.to) &&
      remote.startsWith(packet.from.ip) &&
      remote.includes(':'),
  );
  if (near)
    return `${capitalize(name)} comes from :${packet.from.port}. But ${at} lets ${sender} in only from ${getPortSuffix(near.remote)}, where the server saw it.`;
  return `${capitalize(at)} has no row for ${sender}, so ${name} dies there.`;
}
