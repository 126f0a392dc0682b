import type { SlicedTask } from '../../../lab/slices.ts';
import { connect } from '../engine/connect.ts';
import type { PairConfig } from '../engine/pair.ts';
import { fixing, isBetter } from '../engine/remedies/fix.ts';
import { MENUS } from '../engine/remedies/menus.ts';
import type { RemedyId } from '../engine/remedies/remedies.ts';
import type { Program } from './observation.ts';
import { inPlace, SEED } from './pair.ts';
import { played, type Recommendation } from './recommendation.ts';

/** What the advice is for. */
interface Circumstances {
  /** The router that the text names; null where it names none, or several. */
  readonly product: string | null;
  readonly programs: ReadonlySet<Program>;
  /** This machine has IPv6. */
  readonly ipv6: boolean;
  /** The two machines of the text, where it has two. */
  readonly names?: Readonly<Record<'a' | 'b', string>>;
}

type Words = (circumstances: Omit<Circumstances, 'product'> & { readonly menu: string }) => string;

const portOf = (programs: ReadonlySet<Program>): string =>
  programs.has('tailscale')
    ? 'the UDP port of Tailscale (41641, unless it was started with another)'
    : 'the UDP port of the program';

const STATIC_PORT = 'two machines can then not use the same port for one destination';

/** What gets any pair through; a browser has none unless it is named. */
export const TURN_WORDS =
  'Name a TURN server in “iceServers”; it carries everything where no direct way is found, at the cost of its traffic.';

/** Each with its cost or its condition. `menu` is empty where the router is not known. */
const WORDS: Partial<Record<RemedyId, Words>> = {
  ask: ({ menu }) =>
    `Switch on UPnP or NAT-PMP in the router${menu}, if every program in this network may then open ports to the internet.`,
  'static-port': ({ menu }) =>
    menu
      ? `Keep the port of outgoing UDP${menu}; ${STATIC_PORT}.`
      : `On pfSense and OPNsense, an outbound NAT rule with Static Port keeps the port of outgoing UDP; ${STATIC_PORT}.`,
  forward: ({ menu, programs }) =>
    `Forward ${portOf(programs)} to this machine${menu}, if it may be open to everybody.`,
  ipv6: ({ ipv6 }) =>
    ipv6
      ? 'Use IPv6, which this machine has, if the other side has it too.'
      : 'Use IPv6 on both sides, if both providers have it.',
  'let-udp-out': ({ programs }) =>
    programs.has('tailscale')
      ? 'Let UDP out to any port, 3478 among them, if whoever runs the firewall agrees; until then the relay carries everything over TCP.'
      : 'Let UDP out, if whoever runs the firewall agrees; until then a relay over TCP is the only way.',
  'turn-tcp': () => TURN_WORDS,
};

/** Remedies that the program in question cannot use: a browser takes another port each time. */
const UNUSABLE: Partial<Record<Program, readonly RemedyId[]>> = {
  browser: ['forward', 'ask'],
  console: ['forward', 'ipv6'],
};

/** Whether a change is enough only where the other side is easy to meet. */
function needsEasyPeer(before: PairConfig, after: PairConfig): boolean {
  const [was, is] = [before, after].map((config) =>
    connect(inPlace('mobile-hard', config, 'b'), SEED),
  );
  return !isBetter(is!, was!);
}
const EASY_PEER = ' This alone is enough only if the other side’s router is an easy one.';

/** Remedies that are told at most; the engine orders them by their cost. */
const MOST = 4;

/** What gets a pair through, as the engine has played it, in the words of the router. */
export function* recommendationsFor(
  config: PairConfig,
  { product, ...circumstances }: Circumstances,
): SlicedTask<void, readonly Recommendation[]> {
  const { programs, ipv6, names } = circumstances;
  const before = programs.has('browser') ? { ...config, relay: false } : config;
  const { works } = yield* fixing(before, SEED);
  const alone = works.filter(({ and, side }) => !and && (names || side !== 'b'));
  const unusable = [...programs].flatMap((program) => UNUSABLE[program] ?? []);
  const told: Recommendation[] = [];
  for (const id of new Set(alone.map(({ remedy }) => remedy))) {
    const words = WORDS[id];
    const menu = MENUS[id]?.find((each) => each.product === product);
    // Another product's menus are no help to whoever has named theirs.
    const isElsewhere = id === 'static-port' && product !== null && !menu;
    if (!words || unusable.includes(id) || isElsewhere) continue;
    const text = words({
      ...circumstances,
      menu: menu ? ` (${menu.product}: ${menu.path})` : '',
    });
    const same = alone.filter(({ remedy }) => remedy === id);
    const sides = same.flatMap(({ side }) => side ?? []);
    const place = names && sides.length > 0 ? placeOf(sides, names) : '';
    const after = same[0]!.config;
    const condition = !names && needsEasyPeer(before, after) ? EASY_PEER : '';
    const some = yield* played(place + text + condition, before, after);
    if (id === 'ipv6' && ipv6) told.unshift(...some);
    else told.push(...some);
  }
  return told.slice(0, MOST);
}

function placeOf(
  sides: readonly ('a' | 'b' | 'both')[],
  names: Readonly<Record<'a' | 'b', string>>,
): string {
  if (sides.includes('both')) return 'On both sides: ';
  return `At ${sides.map((side) => names[side as 'a' | 'b']).join(' or ')}: `;
}
