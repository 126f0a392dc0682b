import { simulateConnection } from '../engine/connect.ts';
import { withDevice } from '../engine/custom-network/device-chain.ts';
import { applyFindings, HOST_LOCATIONS, TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { EndpointDependence } from '../engine/net/types.ts';
import type { PairConfig, PeerId } from '../engine/pair.ts';
import { classifyIpv4 } from './addresses.ts';
import type { NetworkReport } from './network-report.ts';

/** Seed of the scenarios that figures show. */
export const SEED = 7;

/**
 * Filtering of most routers and firewalls, and the one alternative that matters to a peer behind a
 * hard NAT.
 */
const FILTERS: readonly EndpointDependence[] = ['address-and-port-dependent', 'address-dependent'];

export const withLocation = (id: string, config: PairConfig, side: PeerId): PairConfig =>
  HOST_LOCATIONS.find((place) => place.id === id)!.applyTo(config, side);

/** Whether enough is known of a network to put it into a picture. */
export const canSimulate = ({ findings, hasContradiction }: NetworkReport): boolean =>
  !hasContradiction &&
  !isOffline(findings) &&
  (findings.udp === false || findings.open === true || findings.mapping !== undefined);

/** Whether no test reached any server. */
export const isOffline = ({ noRelay, udp }: NetworkReport['findings']): boolean =>
  noRelay === true && !udp;

/** Tests the router's WAN address, and that of a socket which a server saw at a public one. */
export const hasCarrierNat = ({ findings }: NetworkReport): boolean =>
  classifyIpv4(findings.wan ?? '') === 'carrier' ||
  (classifyIpv4(findings.socketAddress ?? '') === 'carrier' &&
    classifyIpv4(findings.address ?? '') === 'public');

/** Whether a second router of one's own stands in front. */
export const hasDoubleNat = ({ findings }: NetworkReport): boolean =>
  findings.doubleNat === true ||
  (findings.wan !== undefined && classifyIpv4(findings.wan) === 'private');

/** Configures one side from a report; a carrier NAT is put upstream of a typical home router. */
export function withNetwork(
  config: PairConfig,
  side: PeerId,
  network: NetworkReport,
  filtering?: EndpointDependence,
): PairConfig {
  const { findings: found } = network;
  const { portMapping, ...rest } = found;
  const findings = {
    ...rest,
    ...(portMapping !== undefined && { portMapping: portMapping !== false }),
    ...(filtering && { filtering }),
  };
  if (!hasCarrierNat(network)) return applyFindings(config, side, findings);
  const isEasy = found.mapping === 'endpoint-independent';
  return withDevice(withLocation('home', config, side), `carrier-${side}`, {
    kind: isEasy ? 'port-restricted-cone' : 'symmetric',
    name: 'carrier’s NAT',
    rules: isEasy && filtering ? { filtering } : {},
  });
}

/** Configures A from the report, and B behind a typical home router. */
export const pairWithHome = (network: NetworkReport): PairConfig =>
  withNetwork(withLocation('home', withLocation('home', TYPICAL_PAIR, 'a'), 'b'), 'a', network);

export const pairNetworks = (a: NetworkReport, b: NetworkReport): PairConfig =>
  withNetwork(withNetwork(TYPICAL_PAIR, 'a', a), 'b', b);

export type Connectivity = 'direct' | 'relayed' | 'depends';

/** Simulates two networks with each plausible filtering; `depends` if the results differ. */
export function predictConnectivity(a: NetworkReport, b: NetworkReport): Connectivity {
  const filtersOf = ({ findings }: NetworkReport) =>
    findings.filtering ? [findings.filtering] : FILTERS;
  const results = filtersOf(a).flatMap((forA) =>
    filtersOf(b).map((forB) => {
      const config = withNetwork(withNetwork(TYPICAL_PAIR, 'a', a, forA), 'b', b, forB);
      return simulateConnection(config, SEED).path !== 'relayed';
    }),
  );
  if (results.every(Boolean)) return 'direct';
  return results.some(Boolean) ? 'depends' : 'relayed';
}
