import '../agents/hand.ts';
import * as v from 'valibot';
import { type ActionOf, actionSchema } from '../../../../lab/action.ts';
import { defineEngine } from '../../../../lab/engine.ts';
import { kindOf } from '../kinds.ts';
import type { Endpoint } from '../net/address.ts';
import { expired, nextExpiry } from '../net/expiry.ts';
import { begin } from '../net/start.ts';
import { advance, schedule } from '../net/step.ts';
import type { NetState, Permission } from '../net/types.ts';
import { layOut, steady } from '../net/world.ts';

export const SIDES = ['a', 'b'] as const;
export type Side = (typeof SIDES)[number];

/** How far a packet came: to a machine, to a shut door, or through an open one to a thief. */
export type Fate = 'arrived' | 'dead' | 'stolen';

/** The packet of the last move. */
export interface Flight {
  readonly id: number;
  readonly by: Side;
  readonly fate: Fate;
}

export interface DoorsConfig {
  /** Somebody takes the first packet that gets through. */
  readonly thief: boolean;
}

/** Two machines that know each other’s address, each behind a firewall; and nobody sends but the reader. */
export interface DoorsState {
  readonly config: DoorsConfig;
  readonly net: NetState;
  readonly flight: Flight | null;
  /** The thief has had its packet. */
  readonly fed: boolean;
  /** Since when both doors have stood open, in milliseconds. */
  readonly openSince: number | null;
}

type DoorsEvent =
  | { readonly kind: 'sent'; readonly by: Side; readonly fate: Fate }
  | { readonly kind: 'waited'; readonly shut: readonly Side[] };

const actions = v.variant('type', [
  actionSchema('send', { by: v.picklist(SIDES) }),
  actionSchema('wait'),
]);
export type DoorsAction = ActionOf<typeof actions>;

/** Milliseconds of one wait. */
const WAIT = 10_000;
/** A row that nothing uses is over after so many milliseconds, answered or not: one rule to learn. */
export const OPEN = 30_000;
/** From the blocks set aside for documentation. RFC 5737. */
const AT: Readonly<Record<Side, Endpoint>> = {
  a: { ip: '203.0.113.10', port: 40_001 },
  b: { ip: '198.51.100.20', port: 40_002 },
};

export const otherThan = (side: Side): Side => (side === 'a' ? 'b' : 'a');
export const nameOf = (side: Side): string => side.toUpperCase();

const world = () =>
  layOut({
    link: steady(40),
    hosts: [],
    sites: SIDES.map((side) => ({
      device: {
        id: `door-${side}`,
        name: `${nameOf(side)}’s router`,
        insideIp: side === 'a' ? '203.0.113.1' : '198.51.100.1',
        pool: [],
        rules: { ...kindOf('firewall').rules!, timeout: { fresh: OPEN, answered: OPEN } },
      },
      link: steady(2),
      sites: [],
      hosts: [{ id: side, name: nameOf(side), ip: AT[side].ip, agent: { is: 'hand' } }],
    })),
  });

/** The row that lets the other in, as long as there is one. */
export function rowOf({ net }: DoorsState, side: Side): Permission | null {
  return net.tables[`door-${side}`]!.mappings[0]?.permissions[0] ?? null;
}

/** Milliseconds that a door still stands open; 0 for a shut one. */
export function leftOf(state: DoorsState, side: Side): number {
  const row = rowOf(state, side);
  return row ? row.expires - state.net.now : 0;
}

function send(state: DoorsState, by: Side) {
  const to = otherThan(by);
  const { net } = state;
  const id = net.serial;
  const packet = {
    id,
    protocol: 'udp',
    by,
    from: AT[by],
    to: AT[to],
    payload: { is: 'data' },
    sentAt: net.now,
    entered: [],
  } as const;
  let next = schedule({ ...net, serial: id + 1 }, { do: 'emit', packet, host: by }, 0);
  let fate: Fate = 'dead';
  while (next.queue.length > 0) {
    const stepped = advance(next);
    next = stepped.state;
    if (!stepped.events.some(({ kind }) => kind === 'pass')) continue;
    fate = state.config.thief && !state.fed ? 'stolen' : 'arrived';
    if (fate === 'stolen') next = { ...next, queue: [] };
  }
  const fed = state.fed || fate === 'stolen';
  return {
    state: opened({ ...state, net: next, flight: { id, by, fate }, fed }),
    events: [{ kind: 'sent', by, fate } as const],
  };
}

/** With the time since when both doors are open, which a shut one ends. */
function opened(state: DoorsState): DoorsState {
  const both = SIDES.every((side) => rowOf(state, side));
  return { ...state, openSince: both ? (state.openSince ?? state.net.now) : null };
}

function wait(state: DoorsState) {
  const until = state.net.now + WAIT;
  let { net } = state;
  for (let over = nextExpiry(net); over !== null && over <= until; over = nextExpiry(net))
    net = expired(net, over).state;
  const after = opened({ ...state, net: { ...net, now: until }, flight: null });
  const shut = SIDES.filter((side) => rowOf(state, side) && !rowOf(after, side));
  return { state: after, events: [{ kind: 'waited', shut } as const] };
}

export const doorsEngine = defineEngine<DoorsConfig, DoorsState, DoorsAction, DoorsEvent>({
  actions,
  init: (config, seed) => ({
    config,
    net: begin(world(), seed),
    flight: null,
    fed: false,
    openSince: null,
  }),
  enabled: () => [{ type: 'send', by: 'a' }, { type: 'send', by: 'b' }, { type: 'wait' }],
  refusalReason: () => null,
  step: (state, move) => (move.type === 'wait' ? wait(state) : send(state, move.by)),
  caption: captionOf,
  describe: (_state, move) =>
    move.type === 'wait' ? `Wait ${WAIT / 1000} s` : `${nameOf(move.by)} sends`,
  invariants: {
    'nobody gets in through a shut door': (state) => {
      const { flight } = state;
      return flight && flight.fate !== 'dead' && !rowOf(state, otherThan(flight.by))
        ? `${nameOf(flight.by)}’s packet came in uninvited.`
        : null;
    },
  },
  markKinds: [
    { id: 'in', label: 'A packet gets in', tone: 'fresh' },
    { id: 'dead', label: 'A packet is lost', tone: 'danger' },
    { id: 'shut', label: 'A door falls shut', tone: 'soft' },
  ],
  markKind: ([event]) => {
    if (event?.kind === 'sent') return event.fate === 'arrived' ? 'in' : 'dead';
    return event && event.shut.length > 0 ? 'shut' : null;
  },
  stepSizes: [{ id: 'move', label: 'Move' }],
  stepSize: () => 0,
});

function captionOf(state: DoorsState, [event]: readonly DoorsEvent[]): string {
  if (!event) return 'Two machines, and two doors that open from the inside only.';
  if (event.kind === 'sent') return sentWords(event.by, event.fate);
  const open = SIDES.filter((side) => rowOf(state, side));
  const seconds = (side: Side) => Math.ceil(leftOf(state, side) / 1000);
  const [first, second] = open;
  if (event.shut.length === 2)
    return `Nobody wrote for ${OPEN / 1000} seconds, and both doors fell shut. Whoever writes now is a stranger again.`;
  if (event.shut.length === 1)
    return `${nameOf(event.shut[0]!)}’s door fell shut: nobody had gone out through it for a while.`;
  if (!first) return 'Time passes, and both doors stay shut.';
  if (second && seconds(first) === seconds(second))
    return `Time passes. Both doors fall shut in ${seconds(first)} seconds, unless somebody writes.`;
  return second
    ? `Time passes. A’s door falls shut in ${seconds('a')} seconds and B’s in ${seconds('b')}, unless somebody writes.`
    : `Time passes. ${nameOf(first)}’s door falls shut in ${seconds(first)} seconds, unless ${nameOf(first)} writes again.`;
}

function sentWords(by: Side, fate: Fate): string {
  const [me, other] = [nameOf(by), nameOf(otherThan(by))];
  if (fate === 'stolen')
    return `${other}’s door stood open to ${me}, and the packet got through. Then somebody took it.`;
  return fate === 'arrived'
    ? `${other}’s door stands open to ${me}, and ${me}’s packet gets in. Now both doors are open.`
    : `The packet died at ${other}’s door. But on its way out it opened ${me}’s own door, for ${other} alone.`;
}
