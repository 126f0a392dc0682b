import type { DropReason, EndpointDependence, NetEvent, Topology } from './types.ts';

const FILTER_NAMES: Readonly<Record<EndpointDependence, string>> = {
  'endpoint-independent': 'endpoint-independent filter',
  'address-dependent': 'address-dependent filter',
  'address-and-port-dependent': 'address-and-port-dependent filter',
};

export function formatDropReason(reason: DropReason): string {
  switch (reason.code) {
    case 'no-route':
      return `nobody has the address ${reason.ip} here`;
    case 'lost':
      return 'lost on the way';
    case 'time-to-live':
      return 'its time to live was over, as it was meant to be';
    case 'by-hand':
      return 'dropped by hand';
    case 'udp-blocked':
      return 'policy: no UDP';
    case 'no-mapping':
      return `no mapping for ${reason.outside}`;
    case 'filtered':
      return `${FILTER_NAMES[reason.filtering]}: no permission for ${reason.remote}`;
    case 'to-the-device':
      return `the device’s own input took it from ${reason.remote}, and nobody listens there`;
    case 'no-hairpin':
      return 'no hairpin: it does not turn packets round';
    case 'ports-exhausted':
      return 'no outside port is left';
    case 'port-taken':
      return `static port: a neighbour sends there from port ${reason.port} already`;
    case 'no-translation':
      return `${reason.ip} has no counterpart in the other family`;
    case 'no-socket':
      return `nobody listens at port ${reason.port}`;
  }
}

export function getNodeName({ devices, hosts }: Topology, where: string): string {
  return devices[where]?.name ?? hosts[where]?.name ?? 'the internet';
}

/** Formats place and reason: “B’s NAT: address-and-port-dependent filter: no permission for …”. */
export function formatDrop(world: Topology, event: Extract<NetEvent, { kind: 'drop' }>): string {
  return `${getNodeName(world, event.where)}: ${formatDropReason(event.reason)}`;
}

type Drop = Extract<NetEvent, { kind: 'drop' }>;

/**
 * Whether an event is a drop that can explain a failed connection. `no-route` cannot: it is
 * expected for probes to private addresses.
 */
export const explainsFailure = (event: { readonly kind: string }): event is Drop =>
  event.kind === 'drop' && (event as Drop).reason.code !== 'no-route';
