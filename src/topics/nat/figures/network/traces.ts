import type { NetEvent, NetState, Packet } from '../../engine/net/types.ts';
import { formatPacketName } from '../../engine/traversal/packets.ts';
import type { TraversalFrame } from '../../scenarios/peer.ts';
import { createMiddlePosition, getLaneSide, type LanePosition, type Lanes } from './lanes.ts';

/** Position of a packet at time `at`, in milliseconds. */
export interface TracePoint extends LanePosition {
  readonly at: number;
}

/** Route of one packet, by ID, through the lanes. */
export interface PacketTrace {
  readonly packet: number;
  readonly name: string;
  /** The packet with its current, possibly translated, header. */
  readonly header: Packet;
  readonly points: readonly TracePoint[];
  /** Next arrival; `null` unless the packet is on a link. */
  readonly nextPoint: TracePoint | null;
  readonly state: 'live' | 'arrived' | 'dead';
}

interface TraceDraft {
  packet: Packet;
  readonly points: TracePoint[];
  state: PacketTrace['state'];
}

/** Returns `null` for events that do not move a packet. */
function getEventPosition(event: NetEvent, lanes: Lanes): LanePosition | null {
  switch (event.kind) {
    case 'emit':
    case 'receive':
      return getLaneSide(lanes, event.host)
        ? { lane: event.host, edge: 'outer' }
        : createMiddlePosition();
    case 'map':
      return getDevicePosition(event.device, 'inner', lanes);
    case 'pass':
      return getDevicePosition(event.device, 'outer', lanes);
    case 'rewrite':
      return getDevicePosition(event.device, event.way === 'out' ? 'outer' : 'inner', lanes);
    case 'drop':
      return null;
    default:
      return null;
  }
}

const getDevicePosition = (
  device: string,
  edge: LanePosition['edge'],
  lanes: Lanes,
): LanePosition => (getLaneSide(lanes, device) ? { lane: device, edge } : createMiddlePosition());

const packetOf = (event: NetEvent): Packet | null => ('packet' in event ? event.packet : null);

/** Builds the traces of all packets up to a frame, in send order. */
export function buildTraces(
  frames: readonly TraversalFrame[],
  index: number,
  lanes: Lanes,
): readonly PacketTrace[] {
  const drafts = new Map<number, TraceDraft>();
  for (const { state, events } of frames.slice(0, index + 1)) {
    for (const event of events) {
      const packet = packetOf(event);
      if (packet) extendTrace(drafts, event, packet, state.net, lanes);
    }
  }
  const { net } = frames[index]!.state;
  return [...drafts.values()].map((trace) => finishTrace(trace, net, lanes));
}

function extendTrace(
  drafts: Map<number, TraceDraft>,
  event: NetEvent,
  packet: Packet,
  { now: at, topology }: NetState,
  lanes: Lanes,
): void {
  const draft = drafts.get(packet.id) ?? { packet, points: [], state: 'live' as const };
  const last = draft.points.at(-1);
  draft.packet = packet;
  if (event.kind === 'drop') {
    draft.points.push({ ...getDropPosition(event.where, last, lanes), at });
    draft.state = 'dead';
  } else {
    const spot = getEventPosition(event, lanes);
    if (spot) draft.points.push({ ...spot, at });
    // A firewall rewrites nothing: what it lets through is on its other side at once.
    const plain =
      'device' in event && topology.devices[event.device]?.rules.translation === 'firewall';
    if (spot && plain) {
      draft.points.push({ ...spot, edge: spot.edge === 'inner' ? 'outer' : 'inner', at });
    }
    if (event.kind === 'receive') draft.state = 'arrived';
  }
  drafts.set(packet.id, draft);
}

/** Returns the device face that the packet came from, or else its last position. */
function getDropPosition(where: string, last: TracePoint | undefined, lanes: Lanes): LanePosition {
  if (where === lanes.shared) {
    const fromB = last && getLaneSide(lanes, last.lane) === 'b';
    return { lane: where, edge: fromB ? 'outer' : 'inner' };
  }
  if (!getLaneSide(lanes, where)) return last ?? createMiddlePosition();
  const from = last && getLaneSide(lanes, last.lane) === getLaneSide(lanes, where);
  return { lane: where, edge: from ? 'inner' : 'outer' };
}

function finishTrace(
  { packet, points, state }: TraceDraft,
  net: NetState,
  lanes: Lanes,
): PacketTrace {
  const task = net.queue.find((t) => t.kind === 'cross' && t.packet.id === packet.id);
  const target = task?.kind === 'cross' ? task.target : null;
  const nextPoint =
    task && target
      ? {
          ...(getLaneSide(lanes, target)
            ? { lane: target, edge: getFacingEdge(target, points.at(-1), lanes) }
            : createMiddlePosition()),
          at: task.at,
        }
      : null;
  return {
    packet: packet.id,
    name: formatPacketName(net, packet),
    header: packet,
    points,
    nextPoint,
    state,
  };
}

const getFacingEdge = (
  target: string,
  last: TracePoint | undefined,
  lanes: Lanes,
): LanePosition['edge'] =>
  last &&
  getLaneSide(lanes, last.lane) === getLaneSide(lanes, target) &&
  isInner(last, target, lanes)
    ? 'inner'
    : 'outer';

/** Whether a spot is nearer to the peer than a device of the same side. */
function isInner({ lane }: LanePosition, target: string, lanes: Lanes): boolean {
  const side = getLaneSide(lanes, lane)!;
  const { devices } = lanes[side];
  return devices.indexOf(lane) < devices.indexOf(target);
}
