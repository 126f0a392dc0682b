import type { SlicedTask } from '#core/slices.ts';
import { simulateConnection } from '../engine/connect.ts';
import type { PairConfig } from '../engine/pair.ts';
import { evaluateRemediesSliced, isBetter } from '../engine/remedies/evaluate.ts';
import { preservesOtherConnections } from '../engine/remedies/other-peers.ts';
import type { RemedyId } from '../engine/remedies/remedies.ts';
import type { SourceProgram } from './observation.ts';
import { SEED, withLocation } from './pair.ts';

/** Facts from the pasted text that shape the advice. */
interface AdviceContext {
  readonly programs: ReadonlySet<SourceProgram>;
  /** Whether the host has IPv6. */
  readonly ipv6: boolean;
  /** The two machines of the text, where it has two. */
  readonly names?: Readonly<Record<'a' | 'b', string>>;
}

const EXPOSED = 'This exposes the port to the internet.';
const TAILSCALE_FORWARD = `Forward Tailscale’s UDP port (default: 41641) to this host, with the same external number. ${EXPOSED} Each further host needs its own port, which tailscaled’s --port sets. See <https://tailscale.com/docs/reference/faq/firewall-ports>.`;

/** Advice that connects any pair; a browser has no TURN server unless one is configured. */
export const TURN_ADVICE =
  'Add a TURN server to “iceServers”. It relays the traffic when no direct path exists, which costs bandwidth.';

/** Each with its cost or its condition. */
const ADVICE_TEMPLATES: Partial<Record<RemedyId, (context: AdviceContext) => string>> = {
  ask: () =>
    'Enable UPnP or NAT-PMP on the router, if its WAN address is public. Any program in this network can then open a public port.',
  'static-port': () =>
    'On pfSense or OPNsense, enable Static Port in the outbound NAT rule for this host’s UDP. Two hosts with that rule cannot use the same source port for the same destination.',
  forward: ({ programs }) =>
    programs.has('tailscale')
      ? TAILSCALE_FORWARD
      : `Forward the program’s UDP port to this host. ${EXPOSED}`,
  ipv6: ({ ipv6 }) =>
    ipv6
      ? 'Use IPv6 if the peer also has it.'
      : 'Use IPv6 on both sides, if both providers offer it.',
  'let-udp-out': ({ programs }) =>
    `Repeat the test without any VPN or exit node, and check the host’s own firewall. If UDP still fails, ask the network’s administrator to allow outbound UDP${programs.has('tailscale') ? ' to any port, including 3478' : ''}.`,
  'turn-tcp': () => TURN_ADVICE,
};

/** Remedies that a browser cannot use, since it takes another port each time. */
const NOT_FOR_BROWSERS: readonly RemedyId[] = ['forward', 'ask'];

/** Whether a change is enough only where the other side is easy to meet. */
function needsEasyPeer(before: PairConfig, after: PairConfig): boolean {
  const [was, is] = [before, after].map((config) =>
    simulateConnection(withLocation('mobile-hard', config, 'b'), SEED),
  );
  return !isBetter(is!, was!);
}
/** Follows any remedy's last sentence, so it names its own subject. */
const EASY_PEER =
  ' After this change, a direct connection may still fail unless the peer has an endpoint-independent (easy) NAT.';

/** The engine orders remedies by cost, so the cheapest are kept. */
const MAX_RECOMMENDATIONS = 4;

/** Returns the remedies that work in simulation, and that degrade no other connection. */
export function* recommendRemedies(
  config: PairConfig,
  context: AdviceContext,
): SlicedTask<void, readonly string[]> {
  const { programs, ipv6, names } = context;
  const before = programs.has('browser') ? { ...config, relay: false } : config;
  const { works } = yield* evaluateRemediesSliced(before, SEED);
  const alone = works.filter(({ and, side }) => !and && (names || side !== 'b'));
  const unusable = programs.has('browser') ? NOT_FOR_BROWSERS : [];
  const recommendations: string[] = [];
  for (const id of new Set(alone.map(({ remedy }) => remedy))) {
    const template = ADVICE_TEMPLATES[id];
    if (!template || unusable.includes(id)) continue;
    const same = alone.filter(({ remedy }) => remedy === id);
    const sides = same.flatMap(({ side }) => side ?? []);
    const place = names && sides.length > 0 ? formatSidePrefix(sides, names) : '';
    const after = same[0]!.config;
    if (!(yield* preservesOtherConnections(before, after, SEED))) continue;
    const text =
      place + template(context) + (!names && needsEasyPeer(before, after) ? EASY_PEER : '');
    if (id === 'ipv6' && ipv6) recommendations.unshift(text);
    else recommendations.push(text);
  }
  return recommendations.slice(0, MAX_RECOMMENDATIONS);
}

function formatSidePrefix(
  sides: readonly ('a' | 'b' | 'both')[],
  names: Readonly<Record<'a' | 'b', string>>,
): string {
  if (sides.includes('both')) return 'On both sides: ';
  return `At ${sides.map((side) => names[side as 'a' | 'b']).join(' or ')}: `;
}
