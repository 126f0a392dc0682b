import type { SlicedTask } from '../../../lab/slices.ts';
import { causesIn, type Evidence, type Network } from './evidence.ts';
import { missingOf } from './network-missing.ts';
import { adviceOn } from './network-remedies.ts';
import { routerWords, statementOn } from './network-words.ts';
import { between, isCarrier, isDoubled, isKnown, type Meeting, meetingOf } from './pair.ts';
import { list, NOTHING, type Part } from './part.ts';
import type { Recommendation } from './recommendation.ts';
import { recommendationsFor } from './remedies.ts';

const UNKNOWN = 'not known';

/** Verdicts of consoles that have several causes. */
const isUnreachable = (words: string | undefined): boolean =>
  ['Strict', 'Type 3', 'F', 'Failed'].includes(words ?? '');

/** What was read off a network, by name; a test that gave no result has “not known”. */
function factsOf(network: Network): Readonly<Record<string, unknown>> {
  const { found, programs, candidates, contradicts } = network;
  const { address, refused, stunFailed, iceFailed, pinged, console: words, ...facts } = found;
  const asked = ['tailscale', 'browser', 'stun'].some((program) => programs.has(program as never));
  const unknown = (key: string, is: boolean) => (is ? { [key]: UNKNOWN } : {});
  return {
    ...unknown('mapping', asked),
    ...unknown('portMapping', programs.has('tailscale')),
    ...unknown('udp', stunFailed === true),
    ...unknown('ipv6', candidates !== null),
    ...facts,
    ...unknown('mapping', contradicts),
    ...(isCarrier(network) && { carrierNat: true }),
    ...(isDoubled(network) && { doubleNat: true }),
    ...(address && programs.has('router') && { public: address }),
    ...(candidates && { sockets: candidates.sockets, srflx: candidates.reflexive }),
    ...(words && { words }),
    ...unknown('cause', isUnreachable(words)),
  };
}

const wordsOf = (advice: readonly Recommendation[]): readonly string[] =>
  advice.map(({ words }) => words);

function* onePart(network: Network, product: string | null): SlicedTask<void, Part> {
  const [verdict, says, ...faults] = statementOn(network) ?? [null, null];
  return {
    ...{ verdict, says, causes: causesIn(network, faults) },
    advice: wordsOf(yield* adviceOn(network, product)),
    facts: factsOf(network),
    missing: missingOf(network),
  };
}

/** How two machines of one text are called; a prompt or a heading has named them, or nothing has. */
const nameOf = ({ name }: Network, i: number): string =>
  name ?? ['the first machine', 'the second machine'][i] ?? `machine ${i + 1}`;

const MEETINGS: Readonly<Record<Meeting, readonly [verdict: string, says: string]>> = {
  direct: ['A direct connection works.', 'They can meet directly.'],
  relayed: ['These two need a relay.', 'Only a relay joins the two as they are.'],
  depends: [
    'A direct connection may work.',
    'Whether they meet directly depends on what is let in at',
  ],
};

/** “: laptop has a hard router, server an easy router”. */
function kindsOf(networks: readonly Network[], names: readonly string[]): string {
  const kinds = networks.map(routerWords);
  if (new Set(kinds).size === 1) return `, each with ${kinds[0]}`;
  return `: ${kinds.map((kind, i) => `${names[i]}${i === 0 ? ' has' : ''} ${kind}`).join(', ')}`;
}

/** What is missing of every network is told once. */
function missingOfAll(networks: readonly Network[], names: readonly string[]): readonly string[] {
  const all = networks.map((network) => (isKnown(network) ? [] : missingOf(network)));
  return [...new Set(all.flat())].map((text) => {
    const which = names.filter((_, i) => all[i]!.includes(text));
    return which.length === networks.length ? text : `Of ${list(which)}: ${text}`;
  });
}

function missingOfMeeting(meeting: Meeting, open: string): readonly string[] {
  if (meeting === 'relayed') return [];
  return meeting === 'direct'
    ? [
        'Whether a firewall on either side is in the way: “tailscale ping NAME” prints which way the answers take.',
      ]
    : [
        `What is let in at ${open}: “stunclient --mode filtering SERVER” there, with a server that has two addresses.`,
      ];
}

function* severalPart(
  networks: readonly Network[],
  product: string | null,
): SlicedTask<void, Part> {
  const names = networks.map(nameOf);
  const facts = {
    machines: networks.length,
    mappings: networks.map(({ found }) => found.mapping ?? UNKNOWN),
  };
  const says = `${networks.length === 2 ? 'Two' : networks.length} networks${kindsOf(networks, names)}.`;
  const [a, b] = networks;
  if (!a || !b || networks.length > 2 || !networks.every(isKnown)) {
    const missing = missingOfAll(networks, names);
    const known = networks.filter(isKnown).length;
    const verdict =
      known === 0
        ? null
        : known < networks.length
          ? 'Only a part is known yet.'
          : 'These are more than two networks.';
    return { ...NOTHING, verdict, says: verdict && says, facts, missing };
  }
  if (a.found.ipv6 && b.found.ipv6) {
    return {
      ...{ ...NOTHING, facts, verdict: 'A direct connection works over IPv6.' },
      says: `${says} Both have IPv6, and meet directly there.`,
    };
  }
  const meeting = meetingOf(a, b);
  yield;
  const open =
    names[
      networks.findIndex(({ found }) => found.open || found.mapping === 'endpoint-independent')
    ] ?? names[0]!;
  const circumstances = {
    product,
    programs: new Set([...a.programs, ...b.programs]),
    ipv6: false,
    names: { a: names[0]!, b: names[1]! },
  };
  const [verdict, words] = MEETINGS[meeting];
  const hard = networks.filter(({ found }) => found.mapping !== 'endpoint-independent');
  return {
    verdict,
    says: `${says} ${words}${meeting === 'depends' ? ` ${open}.` : ''}`,
    causes:
      meeting === 'direct'
        ? []
        : hard.flatMap((network) =>
            causesIn(network, [network.found.udp === false ? 'udp' : 'mapping']),
          ),
    advice:
      meeting === 'direct' ? [] : wordsOf(yield* recommendationsFor(between(a, b), circumstances)),
    facts,
    missing: missingOfMeeting(meeting, open),
  };
}

/** What the text says of the networks that it comes from. */
export function* networksPart({ networks, mixed, products }: Evidence): SlicedTask<void, Part> {
  const product = products.size === 1 ? [...products][0]! : null;
  if (networks.length === 0) return NOTHING;
  if (mixed) {
    return {
      ...NOTHING,
      facts: { mapping: UNKNOWN },
      missing: [
        'Whether these reports are of one machine or of several: they contradict each other, and have no addresses that tell. Paste one at a time.',
      ],
    };
  }
  return yield* networks.length === 1
    ? onePart(networks[0]!, product)
    : severalPart(networks, product);
}
