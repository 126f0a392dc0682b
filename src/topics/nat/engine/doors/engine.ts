import '../agents/manual-host.ts';
import * as v from 'valibot';
import { type ActionOf, actionSchema } from '#core/action.ts';
import { defineEngine } from '#core/engine.ts';
import { getDeviceKind } from '../kinds.ts';
import type { Endpoint } from '../net/address.ts';
import { expireEntries, getNextExpiry } from '../net/expiry.ts';
import { createNetState } from '../net/start.ts';
import { advance } from '../net/step.ts';
import { schedule } from '../net/tasks.ts';
import { buildTopology, createLosslessLink } from '../net/topology.ts';
import type { FilterRule, NetEvent, NetState } from '../net/types.ts';

export const SIDES = ['a', 'b'] as const;
export type Side = (typeof SIDES)[number];

/** Delivered, dropped by the firewall (`dead`), or lost after passing it (`stolen`). */
export type PacketOutcome = 'arrived' | 'dead' | 'stolen';

/** Packet sent by the last action; `by` is its sender. */
export interface SentPacket {
  readonly id: number;
  readonly by: Side;
  readonly fate: PacketOutcome;
}

export interface DoorsConfig {
  /** Whether the first packet that passes a firewall is lost. */
  readonly thief: boolean;
}

/** Two hosts behind stateful firewalls, which send only on the reader's actions. */
export interface DoorsState {
  readonly config: DoorsConfig;
  readonly net: NetState;
  readonly lastPacket: SentPacket | null;
  readonly hasStolenPacket: boolean;
  /**
   * Time since which both firewalls have been open, in milliseconds; `null` if either is closed.
   */
  readonly openSince: number | null;
}

type DoorsEvent =
  | { readonly kind: 'sent'; readonly by: Side; readonly fate: PacketOutcome }
  | { readonly kind: 'waited'; readonly shut: readonly Side[] };

const actions = v.variant('type', [
  actionSchema('send', { by: v.picklist(SIDES) }),
  actionSchema('wait'),
]);
export type DoorsAction = ActionOf<typeof actions>;

const WAIT_MS = 10_000;
/** Idle timeout of a filter rule; for simplicity the same with and without replies. */
export const RULE_TIMEOUT_MS = 30_000;
/** Documentation addresses. RFC 5737. */
const ENDPOINTS: Readonly<Record<Side, Endpoint>> = {
  a: { ip: '203.0.113.10', port: 40_001 },
  b: { ip: '198.51.100.20', port: 40_002 },
};

export const getOtherSide = (side: Side): Side => (side === 'a' ? 'b' : 'a');
export const formatSide = (side: Side): string => side.toUpperCase();

const buildFirewallTopology = () =>
  buildTopology({
    link: createLosslessLink(40),
    hosts: [],
    sites: SIDES.map((side) => ({
      device: {
        id: `door-${side}`,
        name: `${formatSide(side)}’s firewall`,
        insideIp: side === 'a' ? '203.0.113.1' : '198.51.100.1',
        pool: [],
        rules: {
          ...getDeviceKind('firewall').rules!,
          timeout: { fresh: RULE_TIMEOUT_MS, answered: RULE_TIMEOUT_MS },
        },
      },
      link: createLosslessLink(2),
      sites: [],
      hosts: [
        { id: side, name: formatSide(side), ip: ENDPOINTS[side].ip, agent: { is: 'manual-host' } },
      ],
    })),
  });

/** Returns the rule that admits the other host; `null` if there is none. */
export function findFilterRule({ net }: DoorsState, side: Side): FilterRule | null {
  return net.tables[`door-${side}`]!.mappings[0]?.filterRules[0] ?? null;
}

/** Returns the time until a side's filter rule expires; 0 without a rule. */
export function getRemainingOpenMs(state: DoorsState, side: Side): number {
  const row = findFilterRule(state, side);
  return row ? row.expires - state.net.now : 0;
}

/** Sends a packet, and follows it to its end. */
export function carryPacket(
  state: DoorsState,
  by: Side,
): { readonly net: NetState; readonly fate: PacketOutcome; readonly hops: readonly NetEvent[] } {
  const to = getOtherSide(by);
  const { net } = state;
  const id = net.nextId;
  const packet = {
    id,
    protocol: 'udp',
    by,
    from: ENDPOINTS[by],
    to: ENDPOINTS[to],
    payload: { is: 'data' },
    sentAt: net.now,
    entered: [],
  } as const;
  let next = schedule({ ...net, nextId: id + 1 }, { kind: 'emit', packet, host: by }, 0);
  let fate: PacketOutcome = 'dead';
  const hops: NetEvent[] = [];
  while (next.queue.length > 0) {
    const stepped = advance(next);
    next = stepped.state;
    hops.push(...stepped.events);
    if (!stepped.events.some(({ kind }) => kind === 'pass')) continue;
    fate = state.config.thief && !state.hasStolenPacket ? 'stolen' : 'arrived';
    if (fate !== 'stolen') continue;
    const where = net.topology.hosts[to]!.realm;
    hops.push({ kind: 'drop', where, packet, reason: { code: 'lost' }, local: null });
    next = { ...next, queue: [] };
  }
  return { net: next, fate, hops };
}

function send(state: DoorsState, by: Side) {
  const id = state.net.nextId;
  const { net: next, fate } = carryPacket(state, by);
  const hasStolenPacket = state.hasStolenPacket || fate === 'stolen';
  return {
    state: updateOpenSince({ ...state, net: next, lastPacket: { id, by, fate }, hasStolenPacket }),
    events: [{ kind: 'sent', by, fate } as const],
  };
}

function updateOpenSince(state: DoorsState): DoorsState {
  const both = SIDES.every((side) => findFilterRule(state, side));
  return { ...state, openSince: both ? (state.openSince ?? state.net.now) : null };
}

function wait(state: DoorsState) {
  const until = state.net.now + WAIT_MS;
  let { net } = state;
  for (
    let expiry = getNextExpiry(net);
    expiry !== null && expiry <= until;
    expiry = getNextExpiry(net)
  )
    net = expireEntries(net, expiry).state;
  const after = updateOpenSince({ ...state, net: { ...net, now: until }, lastPacket: null });
  const shut = SIDES.filter((side) => findFilterRule(state, side) && !findFilterRule(after, side));
  return { state: after, events: [{ kind: 'waited', shut } as const] };
}

export const doorsEngine = defineEngine<DoorsConfig, DoorsState, DoorsAction, DoorsEvent>({
  actions,
  init: (config, seed) => ({
    config,
    net: createNetState(buildFirewallTopology(), seed),
    lastPacket: null,
    hasStolenPacket: false,
    openSince: null,
  }),
  enabled: () => [{ type: 'send', by: 'a' }, { type: 'send', by: 'b' }, { type: 'wait' }],
  refusalReason: () => null,
  step: (state, move) => (move.type === 'wait' ? wait(state) : send(state, move.by)),
  caption: formatCaption,
  describe: (_state, move) =>
    move.type === 'wait' ? `Wait ${WAIT_MS / 1000} s` : `${formatSide(move.by)} sends`,
  invariants: {
    'a firewall accepts only packets that match an entry': (state) => {
      const { lastPacket } = state;
      return lastPacket &&
        lastPacket.fate !== 'dead' &&
        !findFilterRule(state, getOtherSide(lastPacket.by))
        ? `${formatSide(lastPacket.by)}’s packet was accepted without an entry.`
        : null;
    },
  },
  markKinds: [
    { id: 'in', label: 'A packet is accepted', tone: 'fresh' },
    { id: 'dead', label: 'A packet is dropped or lost', tone: 'danger' },
    { id: 'shut', label: 'An entry expires', tone: 'soft' },
  ],
  markKind: ([event]) => {
    if (event?.kind === 'sent') return event.fate === 'arrived' ? 'in' : 'dead';
    return event && event.shut.length > 0 ? 'shut' : null;
  },
  stepSizes: [{ id: 'move', label: 'Move' }],
  stepSize: () => 0,
});

function formatCaption(state: DoorsState, [event]: readonly DoorsEvent[]): string {
  if (!event) return 'Two hosts are behind stateful firewalls, whose tables are empty.';
  if (event.kind === 'sent') return describeSend(event.by, event.fate);
  const start = `${WAIT_MS / 1000} s pass.`;
  if (event.shut.length === 2)
    return `Both entries expire after ${RULE_TIMEOUT_MS / 1000} idle seconds, so both firewalls drop inbound packets again.`;
  if (event.shut.length === 1)
    return `The entry in ${formatSide(event.shut[0]!)}’s firewall expires, because no outbound packet has refreshed it.`;
  const timers = SIDES.filter((side) => findFilterRule(state, side)).map(
    (side) =>
      `${formatSide(side)}’s entry expires in ${Math.ceil(getRemainingOpenMs(state, side) / 1000)} s`,
  );
  return timers.length > 0
    ? `${start} ${timers.join(', and ')}.`
    : `${start} Both tables stay empty.`;
}

function describeSend(by: Side, fate: PacketOutcome): string {
  const [me, other] = [formatSide(by), formatSide(getOtherSide(by))];
  if (fate === 'stolen')
    return `${other}’s firewall accepts ${me}’s packet, but the packet is lost before it reaches ${other}.`;
  return fate === 'arrived'
    ? `${other}’s firewall accepts ${me}’s packet, because it has an entry for ${me}. Both firewalls now have entries.`
    : `${other}’s firewall drops ${me}’s packet, but ${me}’s own firewall now has an entry for ${other}.`;
}
