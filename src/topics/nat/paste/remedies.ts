import type { SlicedTask } from '#core/slices.ts';
import { simulateConnection } from '../engine/connect.ts';
import type { PairConfig } from '../engine/pair.ts';
import { evaluateRemediesSliced, isBetter } from '../engine/remedies/evaluate.ts';
import { PRODUCT_MENUS } from '../engine/remedies/menus.ts';
import type { RemedyId } from '../engine/remedies/remedies.ts';
import type { SourceProgram } from './observation.ts';
import { SEED, withLocation } from './pair.ts';
import { type Recommendation, recommendIfEffective } from './recommendation.ts';

/** Facts from the pasted text that shape the advice. */
interface AdviceContext {
  /** The router that the text names; null where it names none, or several. */
  readonly product: string | null;
  readonly programs: ReadonlySet<SourceProgram>;
  /** Whether the host has IPv6. */
  readonly ipv6: boolean;
  /** The two machines of the text, where it has two. */
  readonly names?: Readonly<Record<'a' | 'b', string>>;
}

type AdviceTemplate = (
  context: Omit<AdviceContext, 'product'> & { readonly menu: string },
) => string;

const describePort = (programs: ReadonlySet<SourceProgram>): string =>
  programs.has('tailscale') ? 'Tailscale’s UDP port (default: 41641)' : 'the program’s UDP port';

const STATIC_PORT = 'Two hosts then cannot use the same source port for the same destination';

/** Advice that connects any pair; a browser has no TURN server unless one is configured. */
export const TURN_ADVICE =
  'Add a TURN server to “iceServers”. It relays the traffic when no direct path exists, which costs bandwidth.';

/** Each with its cost or its condition. `menu` is empty where the router is not known. */
const ADVICE_TEMPLATES: Partial<Record<RemedyId, AdviceTemplate>> = {
  ask: ({ menu }) =>
    `Enable UPnP or NAT-PMP on the router${menu}. Any program in this network can then open a public port.`,
  'static-port': ({ menu }) =>
    menu
      ? `Preserve the source port of outbound UDP${menu}. ${STATIC_PORT}.`
      : `On pfSense or OPNsense, enable Static Port in the outbound NAT rule for UDP. ${STATIC_PORT}.`,
  forward: ({ menu, programs }) =>
    `Forward ${describePort(programs)} to this host${menu}. This exposes the port to the internet.`,
  ipv6: ({ ipv6 }) =>
    ipv6
      ? 'Use IPv6 if the peer also has it.'
      : 'Use IPv6 on both sides, if both providers offer it.',
  'let-udp-out': ({ programs }) =>
    `Repeat the test without any VPN or exit node, and check the host’s own firewall. If UDP still fails, ask the network’s administrator to allow outbound UDP${programs.has('tailscale') ? ' to any port, including 3478' : ''}.`,
  'turn-tcp': () => TURN_ADVICE,
};

/** Remedies that the program in question cannot use: a browser takes another port each time. */
const UNUSABLE: Partial<Record<SourceProgram, readonly RemedyId[]>> = {
  browser: ['forward', 'ask'],
  console: ['forward', 'ipv6'],
};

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

/** Returns the remedies that work in simulation, with the product's menu paths. */
export function* recommendRemedies(
  config: PairConfig,
  { product, ...context }: AdviceContext,
): SlicedTask<void, readonly Recommendation[]> {
  const { programs, ipv6, names } = context;
  const before = programs.has('browser') ? { ...config, relay: false } : config;
  const { works } = yield* evaluateRemediesSliced(before, SEED);
  const alone = works.filter(({ and, side }) => !and && (names || side !== 'b'));
  const unusable = [...programs].flatMap((program) => UNUSABLE[program] ?? []);
  const recommendations: Recommendation[] = [];
  for (const id of new Set(alone.map(({ remedy }) => remedy))) {
    const template = ADVICE_TEMPLATES[id];
    const menu = PRODUCT_MENUS[id]?.find((each) => each.product === product);
    // Advice for other products is omitted if the text names one.
    const isElsewhere = id === 'static-port' && product !== null && !menu;
    if (!template || unusable.includes(id) || isElsewhere) continue;
    const text = template({
      ...context,
      menu: menu ? ` (${menu.product}: ${menu.path})` : '',
    });
    const same = alone.filter(({ remedy }) => remedy === id);
    const sides = same.flatMap(({ side }) => side ?? []);
    const place = names && sides.length > 0 ? formatSidePrefix(sides, names) : '';
    const after = same[0]!.config;
    const condition = !names && needsEasyPeer(before, after) ? EASY_PEER : '';
    const some = yield* recommendIfEffective(place + text + condition, before, after);
    if (id === 'ipv6' && ipv6) recommendations.unshift(...some);
    else recommendations.push(...some);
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
