import { boxAt, centre, type Point } from '#drawing/sketch/boxes.ts';
import { badge, button, curve, type Drawing, group, icon, label } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { getCurrentPrimary, getStreamedIds, nameWrite } from '../engine/state.ts';
import { type ClusterState, NODE_IDS, type NodeId } from '../engine/types.ts';
import type { Layout } from './layout.ts';

/** The wires to each primary and from it, with the log entries that are on their way. */

const PACKET = 'M-16-11H8L17 0 8 11H-16Z';
const CORNER = 10;
/** Distance above a machine's centre at which a wire leaves it. */
const OUTLET = 10;

export const getMachineWidth = ({ canvas }: Layout): number => canvas.pick(38, 30);

/** Draws an arrow's head against the left (-1) or right (1) side of a machine. */
const drawHead = (layout: Layout, at: Point, side: -1 | 1): Drawing =>
  icon(at, `M${(side * getMachineWidth(layout)) / 2} 0l${side * 7} -4v8z`, { paint: 'ink' });

/** Returns a path that runs left from one point to `x`, and then back to another point. */
function traceBend([fromX, fromY]: Point, x: number, [toX, toY]: Point): string {
  const dy = Math.sign(toY - fromY) * CORNER;
  return `M${fromX} ${fromY}H${x + CORNER}Q${x} ${fromY} ${x} ${fromY + dy}V${toY - dy}Q${x} ${toY} ${x + CORNER} ${toY}H${toX}`;
}

/** Returns the place of the entry that a node receives next (0), or of the one behind it (1). */
const locatePacket = ({ wires, canvas, nodes }: Layout, node: NodeId, index: number): Point => [
  wires.x + canvas.pick([76, 34], [56, 21])[index]!,
  centre(nodes[node].machine)[1],
];

/** Draws the next entry, and behind it the one that follows, or the number of those that follow. */
function drawPackets(layout: Layout, state: ClusterState, node: NodeId, canSend: boolean): Drawing {
  const ids = getStreamedIds(state, node);
  return [
    [...ids.slice(0, 2)].map((id, i) => {
      const [x, y] = locatePacket(layout, node, i);
      const text = i === 1 && ids.length > 2 ? `+${ids.length - 1}` : nameWrite(id);
      return group([icon([x, y], PACKET), label([x - 2, y], bold(text))], {
        id: `${nameWrite(id)} to ${node}`,
        from: `${state.nodes[node].upstream} ${nameWrite(id)}`,
        to: `${node} ${nameWrite(id)}`,
      });
    }),
    canSend &&
      ids !== '' &&
      button(
        boxAt(locatePacket(layout, node, 0), [48, 46]),
        { type: 'ship', node, to: 'visible' },
        { name: `Send ${nameWrite(ids[0]!)} to ${node}` },
      ),
  ];
}

/** Draws the arrow from the client to a running primary. It passes the machines that are above it. */
function drawRequests(layout: Layout, node: NodeId): Drawing {
  const { client, nodes, canvas } = layout;
  const [[x, y], top] = [centre(nodes[node].machine), client.machine.y + client.machine.height];
  const style = { isBold: true, id: `requests ${node}`, part: false } as const;
  if (node === 'A') {
    const tip = y - canvas.pick(33, 26);
    return [
      curve(
        [
          [x, top],
          [x, tip - 2],
        ],
        style,
      ),
      icon([x, tip], 'M0 0l-4-7h8z', { paint: 'ink' }),
    ];
  }
  const lane = x + canvas.pick(36, 27);
  return [curve(`M${x} ${top}V${top + 6}H${lane}V${y}H${x}`, style), drawHead(layout, [x, y], 1)];
}

/** Says under the next entry of each wire that it is a button. */
export const drawSendHints = (layout: Layout, state: ClusterState): Drawing =>
  NODE_IDS.filter((id) => getStreamedIds(state, id) !== '').map((id) => {
    const [x, y] = locatePacket(layout, id, 0);
    return label([x, y + 20], bold('Send'), { paint: 'accent' });
  });

export function drawWires(layout: Layout, state: ClusterState, canSend: boolean): Drawing {
  const { wires, nodes } = layout;
  const trunk = wires.x + 2;
  const getOutlet = (id: NodeId): Point => {
    const [x, y] = centre(nodes[id].machine);
    return [x, y - OUTLET];
  };
  const standbys = NODE_IDS.filter((id) => state.nodes[id].role === 'standby');
  const sender = standbys.map((id) => state.nodes[id].upstream).find((id) => id !== null);
  const primary = getCurrentPrimary(state);
  const getPath = (id: NodeId): string =>
    traceBend(getOutlet(state.nodes[id].upstream ?? primary), trunk, centre(nodes[id].machine));
  const isConnected = (id: NodeId): boolean => state.nodes[id].upstream !== null;
  return [
    standbys
      .filter((id) => !isConnected(id))
      .map((id) => [
        curve(getPath(id), { paint: 'soft', isDashed: true }),
        state.nodes[primary].isUp &&
          state.nodes[id].isUp &&
          badge([centre(wires)[0], centre(nodes[id].machine)[1]], 'cross'),
      ]),
    standbys
      .filter(isConnected)
      .map((id) => [
        curve(getPath(id), { paint: 'accent', isBold: true }),
        drawHead(layout, centre(nodes[id].machine), -1),
      ]),
    sender &&
      label(
        [trunk + 4, getOutlet(sender)[1] - 10],
        layout.canvas.pick('sends its log', 'sends log'),
        {
          anchor: 'start',
          paint: 'accent',
        },
      ),
    NODE_IDS.map(
      (id) =>
        state.nodes[id].role === 'primary' && state.nodes[id].isUp && drawRequests(layout, id),
    ),
    standbys.map((id) => drawPackets(layout, state, id, canSend)),
  ];
}
