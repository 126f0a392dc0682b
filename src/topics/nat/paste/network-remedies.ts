import type { SlicedTask } from '#core/slices.ts';
import { withDevice } from '../engine/custom-network/device-chain.ts';
import { TYPICAL_PAIR } from '../engine/custom-network/locations.ts';
import type { PairConfig } from '../engine/pair.ts';
import { REMEDIES, type RemedyId } from '../engine/remedies/remedies.ts';
import type { NetworkReport } from './evidence.ts';
import {
  canSimulate,
  hasCarrierNat,
  hasDoubleNat,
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
const createForwardedPair = (network: NetworkReport | null): PairConfig => {
  const homes = withLocation('mobile-hard', withLocation('home', TYPICAL_PAIR, 'a'), 'b');
  return { ...(network ? withNetwork(homes, 'a', network) : homes), forwards: ['a'] };
};

function* adviseOnCarrierNat(network: NetworkReport): SlicedTask<void, readonly Recommendation[]> {
  const before = createForwardedPair(network);
  const own =
    'Ask the provider for an IPv4 address of your own, which some give for nothing and some for a fee; ports that the router forwards are then reached.';
  return [
    ...(yield* recommendIfEffective(own, before, withDevice(before, 'carrier-a', null))),
    ...(yield* recommendIfEffective(
      'Or use IPv6, if the other side has it too.',
      before,
      applyRemedy('ipv6', before),
    )),
  ];
}

function* adviseOnDoubleNat(): SlicedTask<void, readonly Recommendation[]> {
  const after = createForwardedPair(null);
  const before = withDevice(after, 'carrier-a', { kind: 'linux', name: 'outer router', own: true });
  const bridge =
    'Let one of the two routers only bridge, if both are yours; ports that the other one forwards are then reached.';
  return [
    ...(yield* recommendIfEffective(bridge, before, after)),
    recommendUnverified(
      'If neither can, forward the port twice: from the outer router to the inner one, and there to the machine.',
    ),
  ];
}

const adviseUpnp = (): SlicedTask<void, readonly Recommendation[]> => {
  const before = withLocation('console-strict', withLocation('home', TYPICAL_PAIR, 'b'), 'a');
  const text =
    'If UPnP is off in the router, switch it on and restart the console; every program at home may then open ports.';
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
      ? adviseUnverified(
          'If a page asks you to sign in when you open the browser, do so, and run the test again.',
        )
      : null,
  ({ findings: { refused } }) =>
    refused
      ? adviseUnverified(
          `Ask from ${refused.client} itself, or take another port than ${refused.port} if the program can.`,
        )
      : null,
  (network) => (hasDoubleNat(network) ? adviseOnDoubleNat() : null),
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
