import { formatEndpoint } from '../../engine/net/address.ts';
import type { NetState } from '../../engine/net/types.ts';
import { listInFlight } from '../../engine/traversal/packets.ts';
import { findAllocation } from '../../engine/traversal/turn.ts';
import { placeCard } from '../picture/card.ts';
import type { Box } from '../picture/geometry.ts';
import { type Label, type Layer, type Scene, stackLayers, WIDTHS } from '../picture/scene.ts';
import { drawServer } from './backdrop.ts';
import type { Cast } from './cast.ts';
import { abbreviate, createHeader, createSignalHeader, findFocus, findSignal } from './focus.ts';
import { getHistory, getRoute, listPacketEvents, type NetFrame } from './history.ts';
import type { Layout } from './layout.ts';
import { drawOpenings } from './openings.ts';
import { findOwnAddress } from './own-address.ts';
import { type Context, getRefusedTurn } from './places.ts';
import { drawPackets, drawSignal, type PacketToken } from './traffic.ts';
import { drawBlockedPath, drawTurnServer, writeRelayedPort } from './turn-server.ts';

/** Turns one frame of a packet simulation into a scene. */

export interface NetworkScene extends Scene {
  readonly packets: readonly PacketToken[];
}

/**
 * Tests whether a frame shows the mappings for the relay. Hosts connect to it long before they need
 * it, and at a shared wall these idle mappings would cross the direct path.
 */
export function showsRelay(cast: Cast, frames: readonly NetFrame[], index: number): boolean {
  if (cast.showsIdleRelay && !cast.topology.devices.carrier) return true;
  if (getHistory(frames, index).hasUsedRelay) return true;
  const frame = frames[index]!;
  const packets = [...listPacketEvents(frame), ...listInFlight(frame.state.net)];
  return packets.some(({ packet }) => packet.payload.is === 'syn');
}

/** Writes the port that each host believes to have. */
function writeStunResults({ orientation, cast, walls, hosts }: Layout, net: NetState): Layer {
  if (orientation === 'narrow' || cast.turn || cast.hosts.length === 1 || walls.length > 4)
    return {};
  const labels = hosts.flatMap(({ id, side }): readonly Label[] => {
    const port = findOwnAddress(net, id)?.port;
    if (!port) return [];
    const edge =
      side === 'a'
        ? ({ x: 0, dx: 5, anchor: 'start' } as const)
        : ({ x: WIDTHS.wide, dx: -5, anchor: 'end' } as const);
    // The text stays inside the host's network.
    const y = cast.isOneLan ? 264 : 51;
    const part = `${side.toUpperCase()}’s STUN result`;
    return [
      { ...edge, part, id: `stun ${id}`, kind: 'note', text: 'STUN said', y },
      { ...edge, part, id: `stun ${id} ${port}`, kind: 'name', text: `:${port}`, y: y + 15 },
    ];
  });
  return { labels };
}

/** Says why a shared NAT has dropped a packet for its own public address. */
function writeRefusedTurn({ layout, history }: Context): Layer {
  const wall = layout.walls.find(({ side }) => !side);
  if (!wall || !history.drops.some(({ event }) => event.reason.code === 'no-hairpin')) return {};
  const { x, y } = getRefusedTurn(wall);
  const place =
    layout.orientation === 'wide'
      ? ({ x, y: y + 40, anchor: 'middle' } as const)
      : ({ x, y: y + 4, dx: 40, anchor: 'start' } as const);
  return { labels: [{ ...place, id: 'no hairpin', kind: 'wrong', text: 'no hairpinning' }] };
}

/** Returns the ID of the part from which the packet of a frame starts, if it is new. */
function findOrigin(frames: readonly NetFrame[], index: number): string | undefined {
  const sent = listPacketEvents(frames[index]!).find(({ kind }) => kind === 'emit');
  if (sent?.kind !== 'emit') return undefined;
  const before = frames[index - 1] && findFocus(frames[index - 1]!)?.event;
  const isAnswer = before?.kind === 'receive' && before.host === sent.host;
  return isAnswer ? `packet ${before.packet.id} 0` : `host ${sent.host}`;
}

/** Draws a frame over its backdrop. `reserved` are the boxes of buttons over the picture. */
export function drawNetwork(
  frames: readonly NetFrame[],
  index: number,
  layout: Layout,
  backdrop: readonly Layer[],
  reserved: readonly Box[] = [],
): NetworkScene {
  const frame = frames[index]!;
  const { net } = frame.state;
  const { cast, orientation } = layout;
  const history = getHistory(frames, index);
  const context = { net, layout, history, showsRelay: showsRelay(cast, frames, index) };
  const [focus, signal] = [findFocus(frame), findSignal(frame)];
  const used = focus ? getRoute(history, focus.packet).stops : [];
  const format =
    orientation === 'narrow' && cast.servers.length > 0 && cast.hosts.length > 1
      ? abbreviate(net)
      : formatEndpoint;

  const layers = [...backdrop, writeStunResults(layout, net), writeRefusedTurn(context)];
  const relay = layout.servers.find(({ id }) => id === 'relay');
  if (layout.turn) {
    const allocation = findAllocation(net);
    const isChanged = allocation !== findAllocation((frames[index - 1] ?? frame).state.net);
    layers.push(drawTurnServer(layout, { allocation, isChanged, used, format }));
    if (!cast.turn!.hasDirectPath && !signal) layers.push(drawBlockedPath(layout));
  } else if (relay && (cast.showsIdleRelay || context.showsRelay)) {
    layers.push(drawServer(layout, relay, !cast.showsIdleRelay));
    if (cast.turn) layers.push(writeRelayedPort(layout, relay, findAllocation(net)));
  }
  const packets = drawPackets(context, focus, findOrigin(frames, index));
  layers.push(...drawOpenings(context, used), ...packets.layers);
  if (signal && cast.hosts.length > 1) layers.push(drawSignal(context, signal));

  const scene = stackLayers(layout.height, layers);
  const token = scene.tokens.find(({ isFocus }) => isFocus);
  // The card of relayed data that has arrived would only cover the path that now works.
  const isDelivered =
    focus?.event?.kind === 'receive' &&
    focus.packet.by === 'relay' &&
    focus.packet.payload.is === 'relayed';
  const header = signal
    ? createSignalHeader(signal, format)
    : focus && !isDelivered && createHeader(net, focus, format);
  const cards = token && header ? [placeCard(scene, orientation, token, header, reserved)] : [];
  return { ...scene, cards, packets: packets.tokens };
}
