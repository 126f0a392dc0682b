import type { SlicedTask } from '../../../lab/slices.ts';
import { withDevice } from '../engine/own/line.ts';
import { USUAL } from '../engine/own/places.ts';
import type { PairConfig } from '../engine/pair.ts';
import { REMEDIES, type RemedyId } from '../engine/remedies/remedies.ts';
import type { Network } from './evidence.ts';
import { besideHome, inPlace, isCarrier, isDoubled, isKnown, withNetwork } from './pair.ts';
import { played, type Recommendation, unplayed } from './recommendation.ts';
import { recommendationsFor, TURN_WORDS } from './remedies.ts';

/** What helps a network, by what was found of it; `null` where a rule is not about it. */
type Rule = (network: Network) => SlicedTask<void, readonly Recommendation[]> | null;

const changed = (id: RemedyId, config: PairConfig): PairConfig | null =>
  REMEDIES.find((remedy) => remedy.id === id)!.change(config, 'a');

/** A home with a forwarded port, and a phone that can only be met at such a port. */
const forwardedHome = (network: Network | null): PairConfig => {
  const homes = inPlace('mobile-hard', inPlace('home', USUAL, 'a'), 'b');
  return { ...(network ? withNetwork(homes, 'a', network) : homes), forwards: ['a'] };
};

function* besideCarrier(network: Network): SlicedTask<void, readonly Recommendation[]> {
  const before = forwardedHome(network);
  const own =
    'Ask the provider for an IPv4 address of your own, which some give for nothing and some for a fee; ports that the router forwards are then reached.';
  return [
    ...(yield* played(own, before, withDevice(before, 'carrier-a', null))),
    ...(yield* played(
      'Or use IPv6, if the other side has it too.',
      before,
      changed('ipv6', before),
    )),
  ];
}

function* withoutSecondRouter(): SlicedTask<void, readonly Recommendation[]> {
  const after = forwardedHome(null);
  const before = withDevice(after, 'carrier-a', { kind: 'linux', name: 'outer router', own: true });
  const bridge =
    'Let one of the two routers only bridge, if both are yours; ports that the other one forwards are then reached.';
  return [
    ...(yield* played(bridge, before, after)),
    unplayed(
      'If neither can, forward the port twice: from the outer router to the inner one, and there to the machine.',
    ),
  ];
}

const consoleBehindUpnp = (): SlicedTask<void, readonly Recommendation[]> => {
  const before = inPlace('console-strict', inPlace('home', USUAL, 'b'), 'a');
  const words =
    'If UPnP is off in the router, switch it on and restart the console; every program at home may then open ports.';
  return played(words, before, changed('ask', before));
};

const withRelay = (): SlicedTask<void, readonly Recommendation[]> => {
  const hard = inPlace('mobile-hard', inPlace('mobile-hard', USUAL, 'a'), 'b');
  const before = { ...hard, relay: false };
  return played(TURN_WORDS, before, changed('turn-tcp', before));
};

function* told(...words: readonly string[]): SlicedTask<void, readonly Recommendation[]> {
  yield;
  return words.map(unplayed);
}

const isHard = ({ found }: Network): boolean =>
  found.udp === false || (found.mapping !== undefined && found.mapping !== 'endpoint-independent');

const RULES: readonly Rule[] = [
  (network) => (isCarrier(network) ? besideCarrier(network) : null),
  ({ found }) =>
    found.captivePortal
      ? told(
          'If a page asks you to sign in when you open the browser, do so, and run the test again.',
        )
      : null,
  ({ found: { refused } }) =>
    refused
      ? told(
          `Ask from ${refused.client} itself, or take another port than ${refused.port} if the program can.`,
        )
      : null,
  (network) => (isDoubled(network) ? withoutSecondRouter() : null),
  ({ found }) =>
    found.console === 'Strict' || found.console === 'Type 3' ? consoleBehindUpnp() : null,
  (network) =>
    network.found.iceFailed && !isHard(network)
      ? network.candidates?.relayed
        ? told()
        : withRelay()
      : null,
];

/** What to do about one network, each with its cost or its condition. */
export function* adviceOn(
  network: Network,
  product: string | null,
): SlicedTask<void, readonly Recommendation[]> {
  for (const rule of RULES) {
    const work = rule(network);
    if (work) return yield* work;
  }
  const { found, programs } = network;
  if (!isHard(network) || found.portMapping === true || !isKnown(network)) return [];
  return yield* recommendationsFor(besideHome(network), {
    product,
    programs,
    ipv6: found.ipv6 === true,
  });
}
