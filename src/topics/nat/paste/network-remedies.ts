import type { SlicedTask } from '#core/slices.ts';
import { withDevice } from '../engine/custom-network/device-chain.ts';
import { TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { PairConfig } from '../engine/pair.ts';
import { REMEDIES, type RemedyId } from '../engine/remedies/remedies.ts';
import { isSeenFromInside, type NetworkReport } from './network-report.ts';
import {
  canSimulate,
  hasCarrierNat,
  hasDoubleNat,
  isOffline,
  pairWithHome,
  withLocation,
  withNetwork,
} from './pair.ts';
import {
  type Recommendation,
  recommendIfEffective,
  recommendUnverified,
} from './recommendation.ts';
import { recommendRemedies, TURN_ADVICE } from './remedies.ts';

/** Produces recommendations for a network; `null` if the rule does not apply. */
type AdviceRule = (network: NetworkReport) => SlicedTask<void, readonly Recommendation[]> | null;

const applyRemedy = (id: RemedyId, config: PairConfig): PairConfig | null =>
  REMEDIES.find((remedy) => remedy.id === id)!.apply(config, 'a');

/** A home with a forwarded port, and a phone that can only be met at such a port. */
const createForwardedPair = (network: NetworkReport): PairConfig => {
  const homes = withLocation('mobile-hard', withLocation('home', TYPICAL_PAIR, 'a'), 'b');
  return { ...withNetwork(homes, 'a', network), forwards: ['a'] };
};

function* adviseOnCarrierNat(network: NetworkReport): SlicedTask<void, readonly Recommendation[]> {
  if (network.programs.has('browser')) return yield* adviseTurn();
  const before = createForwardedPair(network);
  const own =
    'Ask your provider for a public IPv4 address, which may cost extra. Forwarded ports then become reachable.';
  const relay =
    'If neither is possible, use a relay, such as a TURN server. No setting of your router changes the carrier’s NAT.';
  return [
    ...(yield* recommendIfEffective(own, before, withDevice(before, 'carrier-a', null))),
    ...(yield* recommendIfEffective(
      'Alternatively, use IPv6 if the peer also has it.',
      before,
      applyRemedy('ipv6', before),
    )),
    recommendUnverified(relay),
  ];
}

const adviseUpnp = (): SlicedTask<void, readonly Recommendation[]> => {
  const before = withLocation('console-strict', withLocation('home', TYPICAL_PAIR, 'b'), 'a');
  const text =
    'If UPnP is disabled on the router, enable it and repeat the console’s test. Any program in this network can then open a public port.';
  return recommendIfEffective(text, before, applyRemedy('ask', before));
};

const adviseTurn = (): SlicedTask<void, readonly Recommendation[]> => {
  const hard = withLocation('mobile-hard', withLocation('mobile-hard', TYPICAL_PAIR, 'a'), 'b');
  const before = { ...hard, relay: false };
  return recommendIfEffective(TURN_ADVICE, before, applyRemedy('turn-tcp', before));
};

function* adviseUnverified(
  ...texts: readonly string[]
): SlicedTask<void, readonly Recommendation[]> {
  yield;
  return texts.map(recommendUnverified);
}

const isHard = ({ findings }: NetworkReport): boolean =>
  findings.udp === false ||
  (findings.mapping !== undefined && findings.mapping !== 'endpoint-independent');

const RULES: readonly AdviceRule[] = [
  (network) => (hasCarrierNat(network) ? adviseOnCarrierNat(network) : null),
  ({ findings }) =>
    findings.captivePortal
      ? adviseUnverified('Open a browser, sign in if a login page appears, and run the test again.')
      : null,
  ({ findings }) =>
    isOffline(findings)
      ? adviseUnverified(
          'Check with “tailscale status” that the client is running and logged in. Then check this host’s DNS, default route and outbound HTTPS, and the DERP map if you run your own relays.',
        )
      : null,
  ({ findings: { refused } }) =>
    refused
      ? adviseUnverified(
          `Request the mapping from ${refused.client} itself, or use a port other than ${refused.port} if the program allows it.`,
        )
      : null,
  (network) =>
    hasDoubleNat(network)
      ? adviseUnverified(
          'If you control both routers, forward the port twice: from the outer router to the inner router, and from there to the host. A router’s bridge mode removes one NAT, but also that router’s firewall, and the other may then need your provider’s login; see their manuals.',
        )
      : null,
  (network) =>
    isSeenFromInside(network)
      ? adviseUnverified(
          'If your own STUN server or relay runs in a container, give it host networking, so that it sees the clients’ addresses.',
        )
      : null,
  ({ findings }) =>
    findings.console === 'Strict' || findings.console === 'Type 3' ? adviseUpnp() : null,
  (network) =>
    network.findings.iceFailed && !isHard(network)
      ? network.candidates?.relayedCount
        ? adviseUnverified()
        : adviseTurn()
      : null,
];

/**
 * Returns recommendations, each with its cost or condition. `product` is the router named in the
 * text.
 */
export function* recommendForNetwork(
  network: NetworkReport,
  product: string | null,
): SlicedTask<void, readonly Recommendation[]> {
  for (const rule of RULES) {
    const work = rule(network);
    if (work) return yield* work;
  }
  const { findings, programs } = network;
  if (!isHard(network) || findings.portMapping === true || !canSimulate(network)) return [];
  return yield* recommendRemedies(pairWithHome(network), {
    product,
    programs,
    ipv6: findings.ipv6 === true,
  });
}
