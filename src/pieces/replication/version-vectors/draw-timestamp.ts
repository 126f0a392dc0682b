import {
  anchor,
  type Box,
  between,
  boxAt,
  centre,
  type Point,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
} from '#drawing/sketch/shapes.ts';
import { REPLICA_PAINTS } from './draw-vector.ts';
import { type CartState, listLost, nameItems, REPLICA_NAMES } from './engine.ts';
import { layOutTimestamps } from './layout.ts';
import { formatTime } from './versions.ts';

/** Shares of its step at which a message leaves and arrives. */
const MESSAGE = { leaves: 0.1, arrives: 0.8 } as const;

/** States what the replica that changed last has kept, and what it has lost. */
function drawResult(box: Box, state: CartState): Drawing {
  const replica = state.log.at(-1)?.replica;
  if (replica === undefined) return [];
  const { cart, time } = state.stamped[replica]!;
  const lost = listLost(state, replica);
  const lines = [
    `${REPLICA_NAMES[replica]} has ${cart.length > 5 ? nameItems(cart) : cart.join(', ')}`,
    lost.length > 0
      ? `timestamp ${formatTime(time!)}; lost: ${nameItems(lost)}`
      : `timestamp ${formatTime(time!)}`,
  ];
  return card(box, lines, {
    paint: lost.length > 0 ? 'bad' : 'plain',
    isBold: true,
  });
}

/** Draws the latest writes and messages under last write wins, as a sequence diagram. */
export function drawTimestamps(canvas: Canvas, state: CartState): Drawing {
  const { panel, title, lanes, result } = layOutTimestamps(canvas);
  const [earlier, later] = canvas.pick(['top', 'bottom'], ['left', 'right']);
  const writeSize: Size = canvas.pick([92, 21], [54, 37]);
  const locate = (slot: Box, share: number): Point =>
    between(anchor(slot, earlier), anchor(slot, later), share);
  // An item that the result lists as kept is not struck out, even if the other replica lost it.
  const kept = state.stamped[state.log.at(-1)?.replica ?? 0]!.cart;
  const lost = [0, 1]
    .flatMap((replica) => listLost(state, replica))
    .filter((item) => !kept.includes(item));

  const entries = [...state.log.entries()]
    .slice(-lanes[0]!.slots.length)
    .map(([index, { kind, replica, items, time }], row) => {
      const slots = lanes.map((lane) => lane.slots[row]!);
      const id = `entry ${index}`;
      if (kind === 'receive')
        return arrow(
          locate(slots[1 - replica]!, MESSAGE.leaves),
          locate(slots[replica]!, MESSAGE.arrives),
          {
            id,
            isBold: index === state.log.length - 1,
          },
        );
      const isLost = lost.includes(items[0]!);
      const lines = [formatTime(time), kind === 'add' ? `+ ${items[0]}` : 'rewrite'];
      return card(boxAt(slots[replica]!, writeSize), canvas.pick([lines.join(': ')], lines), {
        id,
        paint: isLost ? 'bad' : REPLICA_PAINTS[replica]!,
        isStruck: isLost,
      });
    });
  return [
    rectangle(panel, { paint: 'well' }),
    label(title, 'Last write wins', { anchor: 'start', isBold: true }),
    label(title, 'the same writes', { anchor: 'end' }),
    lanes.map(({ head, slots }, replica) => [
      line(centre(head), anchor(slots.at(-1)!, later), { paint: 'soft' }),
      machine(head, REPLICA_NAMES[replica]!, { paint: REPLICA_PAINTS[replica] }),
    ]),
    entries,
    drawResult(result, state),
  ];
}
