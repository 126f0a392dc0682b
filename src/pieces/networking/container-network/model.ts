import * as v from 'valibot';

export const configSchema = v.strictObject({
  /**
   * The firewall's one rule, which drops packets. `docker-user` matches connections from outside
   * that were opened to port 8080. The others name a chain and the packet's destination port.
   */
  rule: v.picklist(['input-8080', 'forward-8080', 'forward-80', 'docker-user']),
  /** Address on which the server in container A listens. */
  listen: v.picklist(['0.0.0.0', '127.0.0.1']),
  hasMasquerade: v.boolean(),
  /** `unpublished` is an inbound connection while the host has no DNAT rule. */
  flow: v.picklist(['inbound', 'unpublished', 'outbound', 'http', 'local']),
});
export type NetworkConfig = v.InferOutput<typeof configSchema>;
export type Flow = NetworkConfig['flow'];
export type Place =
  'remote' | 'prerouting' | 'input' | 'forward' | 'postrouting' | 'bridge' | 'a' | 'b';

export const IPS = { remote: '192.0.2.99', host: '192.0.2.10', a: '172.17.0.2', b: '172.17.0.3' };
const CLIENT_PORT = 5000;
const FLOWS = {
  inbound: ['remote', { ip: IPS.host, port: 8080 }],
  unpublished: ['remote', { ip: IPS.host, port: 8080 }],
  outbound: ['a', { ip: IPS.remote, port: 443 }],
  http: ['a', { ip: IPS.remote, port: 80 }],
  local: ['b', { ip: IPS.a, port: 80 }],
} as const;

export interface Address {
  readonly ip: string;
  readonly port: number;
}
interface Packet {
  readonly source: Address;
  readonly destination: Address;
}

export interface Journey {
  readonly config: NetworkConfig;
  readonly flow: Flow;
  readonly packet: Packet;
  readonly isReply: boolean;
  /** Places that the packet has visited. A reply starts a new list. */
  readonly path: readonly Place[];
  /** The first packet as the client sent it, which conntrack remembers. */
  readonly original: Packet;
  /** Field that the latest hop has rewritten. */
  readonly rewritten: keyof Packet | null;
  readonly outcome: 'connected' | 'refused' | 'timeout' | null;
}

export const format = ({ ip, port }: Address): string => `${ip}:${port}`;
export const getPlace = ({ path }: Journey): Place => path.at(-1)!;
/** Returns whether a remote machine has connected, although the firewall's rule should stop it. */
export const isBypassed = ({ flow, outcome }: Journey): boolean =>
  flow === 'inbound' && outcome === 'connected';
export const isOutbound = ({ flow }: Journey): boolean => FLOWS[flow][0] === 'a';
const isContainer = ({ ip }: Address) => ip.startsWith('172.17.');

export function start(config: NetworkConfig, flow: Flow): Journey {
  const [client, destination] = FLOWS[flow];
  const packet = { source: { ip: IPS[client], port: CLIENT_PORT }, destination };
  return {
    config,
    flow,
    packet,
    original: packet,
    isReply: false,
    path: [client],
    rewritten: null,
    outcome: null,
  };
}

function findNextPlace(journey: Journey): Place {
  const { destination } = journey.packet;
  switch (getPlace(journey)) {
    case 'remote':
      return 'prerouting';
    case 'prerouting':
      return destination.ip === IPS.host ? 'input' : 'forward';
    case 'forward':
      return 'postrouting';
    case 'postrouting':
      return isContainer(destination) ? 'bridge' : 'remote';
    case 'bridge':
      if (!isContainer(destination)) return 'prerouting';
      return destination.ip === IPS.a ? 'a' : 'b';
    default:
      return 'bridge';
  }
}

const rewrite = (journey: Journey, field: keyof Packet, address: Address): Journey =>
  format(journey.packet[field]) === format(address)
    ? journey
    : { ...journey, packet: { ...journey.packet, [field]: address }, rewritten: field };

function isDropped(journey: Journey): boolean {
  const { config, packet, original, path, isReply } = journey;
  const place = getPlace(journey);
  if (config.rule !== 'docker-user') return config.rule === `${place}-${packet.destination.port}`;
  const isFromOutside = path[0] === 'remote' && !isReply;
  return place === 'forward' && isFromOutside && original.destination.port === 8080;
}

/** Applies the rules of the place that the packet has just reached. */
function applyRules(journey: Journey): Journey {
  const { config, flow, packet, original, isReply } = journey;
  const { source } = packet;
  const place = getPlace(journey);
  if (isDropped(journey)) return { ...journey, outcome: 'timeout' };
  switch (place) {
    case 'prerouting':
      if (isReply) return rewrite(journey, 'destination', original.source);
      return flow === 'inbound'
        ? rewrite(journey, 'destination', { ip: IPS.a, port: 80 })
        : journey;
    case 'postrouting':
      if (isReply) return rewrite(journey, 'source', original.destination);
      return config.hasMasquerade && isContainer(source)
        ? rewrite(journey, 'source', { ...source, ip: IPS.host })
        : journey;
    case 'input':
      return { ...journey, outcome: 'refused' };
    case 'forward':
    case 'bridge':
      return journey;
    default:
      if (isReply) return { ...journey, outcome: 'connected' };
      if (place === 'remote')
        return isContainer(source) ? { ...journey, outcome: 'timeout' } : journey;
      return config.listen === '127.0.0.1' ? { ...journey, outcome: 'refused' } : journey;
  }
}

export function hop(before: Journey): Journey {
  const { path, packet } = before;
  const isAtServer = path.length > 1 && ['remote', 'a'].includes(getPlace(before));
  const reply = { source: packet.destination, destination: packet.source };
  const journey = isAtServer
    ? { ...before, packet: reply, isReply: true, path: [getPlace(before)] }
    : before;
  return applyRules({
    ...journey,
    path: [...journey.path, findNextPlace(journey)],
    rewritten: null,
  });
}
