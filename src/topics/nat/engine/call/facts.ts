import { type Endpoint, formatEndpoint } from '../net/address.ts';
import { INTERNET } from '../net/topology.ts';
import type { ScheduledTask } from '../net/types.ts';
import { getOtherPeer, type PeerId } from '../pair.ts';
import { getPhone, getWall, TURN_SERVER } from './network.ts';
import { type Call, FRESH_MS, type Hop } from './types.ts';

/** Facts of a call, from which both its captions and its picture are made. */

/** Time for which a wall counts as dropping. Packets follow each other more closely. */
const DROPPING_MS = 400;

/** Returns the address to which a side's phone sends. */
export function getDestination({ settings, reported, relayed }: Call, side: PeerId): Endpoint {
  if (!settings.hasRelay) return reported[getOtherPeer(side)];
  return side === 'a' ? TURN_SERVER : relayed!;
}

/** Filter entry that accepts packets from a side's destination. */
export interface Hole {
  /** Its public port. */
  readonly port: number;
  readonly createdAt: number;
  readonly expires: number;
}

export function findHole(call: Call, side: PeerId): Hole | null {
  const remote = formatEndpoint(getDestination(call, side));
  const { mappings } = call.net.tables[getWall(getPhone(call.settings, side))]!;
  for (const { outside, filterRules } of mappings) {
    const rule = filterRules.find((each) => each.remote === remote);
    if (rule) return { port: outside.port, createdAt: rule.createdAt, expires: rule.expires };
  }
  return null;
}

/** Returns the hop of a task that carries video across a link; `null` for any other task. */
export function toHop(task: ScheduledTask, isDropped = false): Hop | null {
  if (task.kind !== 'cross') return null;
  const { packet, realm, target, queuedAt: start, at: end } = task;
  const { id, by, to, payload } = packet;
  if (!['data', 'turn-send', 'turn-data'].includes(payload.is)) return null;
  // The relay wraps only the packets for its client, which is A.
  const isFromA = by === 'relay' ? payload.is === 'data' : by === 'a';
  const onInternet = by === 'relay' ? 'from-relay' : target === 'relay' ? 'to-relay' : 'direct';
  const atHome = target.startsWith('nat-') ? 'out' : 'in';
  const leg = realm === INTERNET ? onInternet : atHome;
  return { id, author: isFromA ? 'a' : 'b', leg, port: to.port, start, end, isDropped };
}

/** Lists the hops that have ended lately, and those in flight. */
export const listHops = ({ landed, net }: Call): readonly Hop[] => [
  ...landed,
  ...net.queue.flatMap((task) => toHop(task) ?? []),
];

/** Lists the packets that a side's phone shows at a time. */
export const listShown = ({ landed }: Call, side: PeerId, now: number): readonly Hop[] =>
  landed.filter(
    ({ leg, author, end }) => leg === 'in' && author !== side && end <= now && now - end < FRESH_MS,
  );

export const hasPicture = (call: Call, side: PeerId): boolean =>
  listShown(call, side, call.net.now).length > 0;

/** Tests whether the latest packet that has reached a side's wall, just now, was dropped. */
export function isDropping({ landed, net }: Call, side: PeerId): boolean {
  const latest = landed.findLast(
    ({ leg, author }) => author !== side && (leg === 'direct' || leg === 'from-relay'),
  );
  if (!latest) return false;
  return latest.isDropped && net.now - latest.end < DROPPING_MS;
}

/** Tests whether the friend's packets leave from another port than STUN has reported. */
export function hasNewPort(call: Call): boolean {
  const hole = findHole(call, 'b');
  return hole ? hole.port !== call.reported.b.port : call.settings.isMobile;
}
