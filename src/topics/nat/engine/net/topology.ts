import type { Device, Host, Link, Realm, Topology } from './types.ts';

/** A device with the link, hosts and nested sites behind it. */
export interface Site {
  readonly device: Omit<Device, 'insideRealm' | 'outsideRealm'>;
  readonly link: Link;
  readonly sites: readonly Site[];
  readonly hosts: readonly Omit<Host, 'realm'>[];
}

/** Root of the site tree: public hosts and outermost devices. */
export interface Internet {
  readonly link: Link;
  readonly sites: readonly Site[];
  readonly hosts: readonly Omit<Host, 'realm'>[];
}

export const INTERNET = 'internet';

/** `latency` is in milliseconds per direction. */
export const createLosslessLink = (latency: number): Link => ({
  latency,
  loss: 0,
  duplication: 0,
  jitter: 0,
});

/** Lists the devices between a host and the internet, from inside to outside. */
export function listGateways(
  { realms, hosts, devices }: Topology,
  host: string,
): readonly Device[] {
  const found: Device[] = [];
  for (let id = realms[hosts[host]!.realm]!.gateway; id !== null;) {
    found.push(devices[id]!);
    id = realms[devices[id]!.outsideRealm]!.gateway;
  }
  return found;
}

/** Returns the address from which the internet receives a host's packets. */
export const getPublicIp = (topology: Topology, host: string): string =>
  listGateways(topology, host).findLast(({ pool }) => pool.length > 0)?.pool[0] ??
  topology.hosts[host]!.ip;

/** Flattens the site tree. Every device gets an inside realm named after it. */
export function buildTopology(internet: Internet): Topology {
  const realms: Record<string, Realm> = {};
  const hosts: Record<string, Host> = {};
  const devices: Record<string, Device> = {};

  /** The addresses that are reached through a site: its pool, or what hosts behind it keep. */
  const place = (realm: string, gateway: string | null, group: Internet): readonly string[] => {
    const nodeByIp: Record<string, string> = {};
    for (const host of group.hosts) {
      hosts[host.id] = { ...host, realm };
      for (const ip of [host.ip, ...(host.additionalIps ?? [])]) nodeByIp[ip] = host.id;
    }
    for (const site of group.sites) {
      const { device } = site;
      const insideRealm = `behind ${device.id}`;
      devices[device.id] = { ...device, insideRealm, outsideRealm: realm };
      const behind = place(insideRealm, device.id, site);
      const { translation } = device.rules;
      const kept = translation === 'firewall' ? behind : [];
      for (const ip of [...device.pool, ...kept]) nodeByIp[ip] = device.id;
    }
    if (gateway !== null) nodeByIp[devices[gateway]!.insideIp] = gateway;
    realms[realm] = { id: realm, gateway, nodeByIp, link: group.link };
    return Object.keys(nodeByIp).filter((ip) => nodeByIp[ip] !== gateway);
  };
  place(INTERNET, null, internet);
  return { realms, hosts, devices };
}
