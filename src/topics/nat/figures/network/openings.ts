import { isSameEndpoint } from '../../engine/net/address.ts';
import type { FilterRule, Mapping } from '../../engine/net/types.ts';
import { getOtherPeer, type PeerId } from '../../engine/pair.ts';
import { drawThrough, getDistance, mix, moveTowards, type Point } from '../picture/geometry.ts';
import { attachLayer, type Label, type Layer, type Pipe } from '../picture/scene.ts';
import type { Stop } from './history.ts';
import type { WallPlace } from './layout.ts';
import { type Context, findHole, findWall, getHairpinTurn, goOutward, locate } from './places.ts';
import { getOwner, nameHole, parseRemote, servesRelay } from './slots.ts';

/** A hole in its wall for each public port, and a pipe from it for each entry of its filter. */

/** Length of a pipe that points at a server, or at an address that nobody has. */
const STUB = { wide: 76, narrow: 52 } as const;
/** Share of the way that a slanted pipe without a counterpart covers, so that it joins no other. */
const LONE_REACH = 0.41;
/** Time before its end at which an entry starts to fade, in milliseconds. */
const FADE_MS = 30_000;
/** Source of a hole without a filter, which has a ring instead of a pipe. */
const ANYONE = 'anyone';

interface Opening {
  readonly wall: WallPlace;
  readonly mapping: Mapping;
  readonly side: PeerId;
  readonly hole: Point;
}

const acceptsAnyone = ({ isExplicit, forwarded, filterRules }: Mapping): boolean =>
  isExplicit || forwarded !== undefined || filterRules.some(({ remote }) => remote === '*');

/** Tests whether a scope of `*`, `ip` or `ip:port` includes an address. A `null` port is any port. */
function covers(remote: string, ip: string, port: number | null): boolean {
  const scope = parseRemote(remote);
  const hasPort = scope.port === null || port === null || scope.port === port;
  return remote === '*' || (scope.ip === ip && hasPort);
}

/** Returns the next stop from a hole towards the source that an entry accepts; `null` for none. */
function findTarget(
  { net }: Context,
  { wall, mapping }: Opening,
  { remote }: FilterRule,
): Stop | null {
  const { ip, port } = parseRemote(remote);
  const realm = net.topology.realms[wall.device.outsideRealm]!;
  const node = realm.nodeByIp[ip] ?? realm.gateway;
  if (node === null) return null;
  const { protocol } = mapping;
  if (node !== realm.gateway) return { node, port, ip, protocol };
  const outer = net.tables[node]!.mappings.find(
    (each) =>
      each.protocol === protocol &&
      isSameEndpoint(each.inside, mapping.outside) &&
      covers(each.destinationScope, ip, port),
  );
  return { node, port: outer?.outside.port ?? null, protocol };
}

/** Tests whether the hole at the other end accepts packets from this one. */
const hasCounterpart = (
  { net }: Context,
  { mapping: { outside } }: Opening,
  target: Stop,
): boolean =>
  net.tables[target.node]?.mappings.some(
    (other) =>
      other.outside.port === target.port &&
      (other.isExplicit ||
        other.filterRules.some(({ remote }) => covers(remote, outside.ip, outside.port))),
  ) ?? false;

/** Name by which a sentence marks a side's entry for the other host. Its label gets the ring. */
const nameEntry = (side: PeerId): string => `${side.toUpperCase()}’s entry`;

/** Names the parts of an entry. One without a source leads to a server or to another wall. */
function nameParts(layer: Layer, side: PeerId, source: string | undefined): Layer {
  if (source) return attachLayer(layer, nameEntry(side));
  const part = `${side.toUpperCase()}’s other entries`;
  return { ...attachLayer(layer, part), pipes: layer.pipes!.map((pipe) => ({ ...pipe, part })) };
}

/** Writes what an opening accepts beside it. */
function writeSource(
  { layout, net }: Context,
  { hole, side, wall }: Opening,
  source: string,
): readonly Label[] {
  const isMainLane = hole === wall.slots[0];
  const sign = side === 'a' ? 1 : -1;
  const common = {
    id: `source ${side} ${source} ${hole.x} ${hole.y}`,
    kind: side,
    part: nameEntry(side),
  };
  const isAlone = layout.cast.hosts.length === 1;
  const hasPipe = source !== ANYONE;
  if (layout.orientation === 'wide') {
    const [near, far] = side === 'a' ? (['start', 'end'] as const) : (['end', 'start'] as const);
    const place =
      isMainLane && !isAlone && hasPipe
        ? { x: layout.middle, dx: -8 * sign, y: hole.y - 17, anchor: far }
        : { x: hole.x, dx: 36 * sign, y: hole.y + 26, anchor: near };
    return [{ ...common, ...place, text: `open to ${source}` }];
  }
  const besideHole = { x: hole.x, dx: 14, y: hole.y + 44 * sign - 2, anchor: 'start' } as const;
  const besidePipe = isMainLane
    ? ({
        x: hole.x,
        dx: -16,
        y: isAlone ? hole.y + 36 : layout.middle - 22 * sign - 2,
        anchor: 'end',
      } as const)
    : ({ x: hole.x, dx: -2, y: hole.y + 54 * sign - 2, anchor: 'start' } as const);
  // The place beside the main pipe is next to the wall of a shared NAT.
  const place = isMainLane && !hasPipe && net.topology.devices.carrier ? besideHole : besidePipe;
  return [
    { ...common, ...place, text: 'open to' },
    { ...common, ...place, id: `${common.id} 2`, y: place.y + 14, text: source },
  ];
}

/** Names the hole for the relay, whose own port would otherwise suggest a symmetric NAT. */
function nameRelaySocket({ layout, net }: Context, { wall, hole, side }: Opening): Layer {
  if (hole !== wall.slots[2] || !wall.isOutermost || net.topology.devices.carrier) return {};
  const isA = side === 'a';
  const common = { id: `socket ${side}`, kind: 'note', x: hole.x, partOf: 'relay' } as const;
  if (layout.orientation === 'wide') {
    const place = { y: hole.y + 27, dx: isA ? 11 : -11, anchor: isA ? 'start' : 'end' } as const;
    return { labels: [{ ...common, ...place, text: 'second socket' }] };
  }
  const labels = ['second', 'socket'].map((text, line): Label => {
    const y = hole.y + (isA ? 25 : -29) + 13 * line;
    return { ...common, id: `${text} ${side}`, text, y, dx: -14, anchor: 'end' };
  });
  return { labels };
}

/** Names the turn of the pipes at a shared wall. On a phone, the wall's name is beside the turn. */
function nameHairpin({ layout }: Context, wall: WallPlace, turn: Point): Label {
  const common = { id: 'hairpin', kind: 'name', text: 'hairpin' } as const;
  return layout.orientation === 'wide'
    ? { ...common, x: turn.x, y: turn.y - 15, anchor: 'middle' }
    : { ...common, x: wall.from.x, y: turn.y + 4, dx: 14, anchor: 'start' };
}

/** Draws one entry, and names its source if that is the other host. */
function drawEntry(
  context: Context,
  opening: Opening,
  rule: FilterRule,
): Layer & { source?: string } {
  const { layout, net } = context;
  const { wall, hole, side, mapping } = opening;
  const strength = Math.min(10, Math.ceil(2 + (8 * (rule.expires - net.now)) / FADE_MS)) / 10;
  const name = (to: Point) => [hole.x, hole.y, to.x, to.y].map(Math.round).join(' ');
  const createPipe = (to: Point): Pipe => ({
    id: `pipe ${name(to)}`,
    from: hole,
    to,
    side,
    strength,
  });
  const stub = STUB[layout.orientation];
  const target = findTarget(context, opening, rule);
  if (!target)
    return {
      pipes: [createPipe(goOutward(layout, { node: wall.device.id, port: null }, hole, stub))],
    };

  const end = locate(context, target, mapping);
  const far = findWall(layout, target.node);
  if (far === wall) {
    const turn = getHairpinTurn(wall, hole, end);
    return {
      pipes: [createPipe(turn)],
      labels: wall.side ? [] : [nameHairpin(context, wall, turn)],
    };
  }
  if (far?.device.insideRealm === wall.device.outsideRealm) return { pipes: [createPipe(end)] };
  if (!far && !layout.hosts.some(({ id }) => id === target.node)) {
    const to = moveTowards(
      hole,
      end,
      Math.min(layout.turn ? 1.4 * stub : stub, 0.72 * getDistance(hole, end)),
    );
    const isOnlyParty = layout.cast.hosts.length === 1 && layout.servers.length === 1;
    return {
      pipes: [createPipe(to)],
      lines: [{ id: `guide ${name(end)}`, kind: 'guide', d: drawThrough([to, end]) }],
      ...(isOnlyParty && {
        source: layout.orientation === 'wide' ? 'the STUN server' : 'the server',
      }),
    };
  }

  const peer = getOtherPeer(side).toUpperCase();
  if (far && target.port === null) {
    const edges = [0.08, 0.96].map((share) => mix(far.from, far.to, share));
    const mouth = edges.map((edge) => mix(hole, edge, 0.5));
    const d = edges.map((edge, i) => drawThrough([mouth[i]!, edge])).join('');
    return {
      funnels: [{ id: `funnel ${name(hole)}`, side, strength, corners: [hole, ...mouth] }],
      lines: [{ id: `guide ${name(hole)}`, kind: 'guide', d }],
      source: `any port of ${peer}`,
    };
  }
  const isLevel = hole.x === end.x || hole.y === end.y;
  const reach = isLevel || hasCounterpart(context, opening, target) ? 0.5 : LONE_REACH;
  const source = target.port === null ? peer : `${peer}’s :${target.port}`;
  return { pipes: [createPipe(mix(hole, end, reach))], source };
}

/** Draws the line from a hole inwards, to the host or to the hole that its mapping serves. */
function drawWire(context: Context, { wall, mapping, hole }: Opening): Layer {
  const { realms, devices } = context.net.topology;
  const node = realms[wall.device.insideRealm]!.nodeByIp[mapping.inside.ip];
  if (!node || (devices[node] && devices[node].rules.translation !== 'clat')) return {};
  const d = drawThrough([locate(context, { node, port: null }), hole]);
  return { lines: [{ id: `wire ${d}`, kind: 'guide', d, partOf: `port ${mapping.outside.port}` }] };
}

function listOpenings(context: Context): readonly Opening[] {
  const { net, layout, showsRelay } = context;
  return layout.walls.flatMap((wall) =>
    net.tables[wall.device.id]!.mappings.flatMap((mapping) => {
      const { outside, protocol } = mapping;
      const hole = findHole(context, { node: wall.device.id, port: outside.port, protocol });
      if (!hole || (!showsRelay && servesRelay(net.topology, mapping))) return [];
      return [{ wall, mapping, hole, side: wall.side ?? getOwner(net, wall.device.id, mapping) }];
    }),
  );
}

/** Draws all holes and pipes. `used` are the stops of the current packet. */
export function drawOpenings(context: Context, used: readonly Stop[]): readonly Layer[] {
  const layers: Layer[] = [];
  /** The label of each side's newest opening towards the other host. */
  const sources = new Map<PeerId, readonly Label[]>();
  const openings = listOpenings(context);
  for (const opening of openings) {
    const { wall, mapping, hole, side } = opening;
    const [{ id: node }, { port }] = [wall.device, mapping.outside];
    const isOpen = openings.some((each) => each.hole === hole && acceptsAnyone(each.mapping));
    const name = nameHole(node, port, mapping.protocol);
    const isUsed = used.some(
      (stop) =>
        stop.node === node && stop.port === port && nameHole(node, port, stop.protocol) === name,
    );
    const holes = [
      {
        ...hole,
        id: `hole ${node} ${name}`,
        text: wall.side ? `:${name}` : `${side.toUpperCase()} :${name}`,
        part: `port ${port}`,
        side,
        isOpen,
        isUsed,
      },
    ];
    const entries = isOpen
      ? []
      : mapping.filterRules.map((rule) => drawEntry(context, opening, rule));
    const isRelayHole = servesRelay(context.net.topology, mapping);
    const owners = [
      isUsed && 'packet',
      isRelayHole && 'relay',
      entries.some(({ source }) => source) && nameEntry(side),
    ];
    layers.push(
      attachLayer({ holes }, owners.filter(Boolean).join()),
      drawWire(context, opening),
      ...entries.map(({ source, ...layer }) =>
        isRelayHole ? attachLayer(layer, 'relay') : nameParts(layer, side, source),
      ),
    );
    if (isRelayHole) layers.push(nameRelaySocket(context, opening));
    const isPeerHole = !isRelayHole && !context.layout.turn;
    const source = isOpen && isPeerHole ? ANYONE : entries.findLast((each) => each.source)?.source;
    if (source && wall.side && wall.isOutermost)
      sources.set(side, writeSource(context, opening, source));
  }
  return [...layers, { labels: [...sources.values()].flat() }];
}
