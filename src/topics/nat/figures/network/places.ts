import type { Mapping, NetState } from '../../engine/net/types.ts';
import { TURN_PORT } from '../../engine/pair.ts';
import { getDistance, mix, moveTowards, type Point } from '../picture/geometry.ts';
import type { History, Stop } from './history.ts';
import type { Layout, WallPlace } from './layout.ts';
import { listPreferredSlots, nameHole } from './slots.ts';

/** Where the stops of a route are in the picture. */

export interface Context {
  readonly net: NetState;
  readonly layout: Layout;
  readonly history: History;
  /** Whether the holes that lead to the relay are drawn. */
  readonly showsRelay: boolean;
}

/** Position with half the width and height of the shape that is drawn there. */
export interface Place extends Point {
  readonly size: readonly [number, number];
}

const HOLE = [28, 12] as const;
const HOST = { wide: [17, 32], narrow: [14, 26] } as const;
const HEAD = [13, 14] as const;
const CLOSED_WALL = [12, 12] as const;
/** Distance from a shared wall at which a hairpinned packet turns. */
const HAIRPIN_REACH = 44;
const REFUSAL_GAP = 24;

export const findWall = ({ walls }: Layout, id: string): WallPlace | undefined =>
  walls.find(({ device }) => device.id === id);

/** Returns the position of a port's hole; `undefined` if the wall shows none. */
export function findHole(
  { history, layout }: Context,
  { node, port, protocol }: Stop,
): Point | undefined {
  const slot =
    port === null ? -1 : (history.slots[node]?.indexOf(nameHole(node, port, protocol)) ?? -1);
  return findWall(layout, node)?.slots[slot];
}

/**
 * Returns the place of a stop. A port without a hole is where its hole would open, which depends on
 * its `mapping`.
 */
export function locate(context: Context, stop: Stop, mapping?: Mapping): Place {
  const { layout, history, net } = context;
  const host = layout.hosts.find(({ id }) => id === stop.node);
  if (host) return { x: host.x, y: host.y, size: HOST[layout.orientation] };
  if (stop.node === 'relay' && layout.turn)
    return { ...layout.turn.ports[stop.port === TURN_PORT ? 0 : 1], size: HOLE };
  const wall = findWall(layout, stop.node);
  if (!wall) {
    const servers = layout.servers.filter(({ id }) => id === stop.node);
    const { x, y } = servers.find(({ ip }) => ip === stop.ip) ?? servers[0] ?? layout.servers[0]!;
    return { x, y, size: HEAD };
  }
  const hole = findHole(context, stop);
  if (hole) return { ...hole, size: HOLE };
  const taken = history.slots[stop.node] ?? [];
  const free = listPreferredSlots(net, stop.node, mapping).find((i) => !taken[i] && wall.slots[i]);
  return free === undefined
    ? { ...mix(wall.slots[0]!, wall.slots[1] ?? wall.to, 0.5), size: CLOSED_WALL }
    : { ...wall.slots[free]!, size: CLOSED_WALL };
}

/** Returns the point at which a packet turns between two holes of one wall. */
export function getHairpinTurn({ outward }: WallPlace, from: Point, to: Point): Place {
  const { x, y } = mix(from, to, 0.5);
  return { x: x + outward.x * HAIRPIN_REACH, y: y + outward.y * HAIRPIN_REACH, size: [0, 0] };
}

/** Returns the point inside a shared wall at which a packet ends if the NAT has no hairpinning. */
export function getRefusedTurn({ from, to, outward }: WallPlace): Point {
  const { x, y } = mix(from, to, 0.5);
  return { x: x - outward.x * REFUSAL_GAP, y: y - outward.y * REFUSAL_GAP };
}

export function listWaypoints(context: Context, stops: readonly Stop[]): readonly Place[] {
  return stops.flatMap((stop, i) => {
    const place = locate(context, stop);
    const previous = stops[i - 1];
    const wall = previous?.node === stop.node && findWall(context.layout, stop.node);
    return wall ? [getHairpinTurn(wall, locate(context, previous), place), place] : [place];
  });
}

/** Returns the point on the way to `towards` that is a gap away from the shape at a place. */
export function stepAside(place: Place, towards: Point, gap: number): Point {
  const distance = getDistance(place, towards) || 1;
  const [dx, dy] = [Math.abs(towards.x - place.x), Math.abs(towards.y - place.y)];
  const edge = distance * Math.min(place.size[0] / (dx || 0.01), place.size[1] / (dy || 0.01));
  return moveTowards(place, towards, Math.min(edge + gap, Math.max(edge, 0.58 * distance)));
}

/** Returns a point in the direction of the internet from a place. */
export function goOutward(layout: Layout, { node }: Stop, place: Point, distance: number): Point {
  const side = layout.hosts.find(({ id }) => id === node)?.side;
  const sign = side === 'b' ? -1 : 1;
  const forward = layout.orientation === 'wide' ? { x: sign, y: 0 } : { x: 0, y: sign };
  const { x, y } = findWall(layout, node)?.outward ?? forward;
  return { x: place.x + x * distance, y: place.y + y * distance };
}
