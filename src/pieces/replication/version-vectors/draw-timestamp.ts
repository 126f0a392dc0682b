import { boxAt, inset, type Point, rows } from '#drawing/sketch/boxes.ts';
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
import { formatTime } from './versions.ts';

/** Time runs downwards in a wide picture, and to the right on a phone. */
const GEOMETRY = {
  wide: {
    panel: { x: 448, y: 0, width: 252, height: 376 },
    lanes: [516, 632],
    start: 48,
    first: 86,
    pitch: 25,
    end: 326,
    steps: 10,
  },
  narrow: {
    panel: { x: 0, y: 284, width: 350, height: 156 },
    lanes: [326, 372],
    start: 18,
    first: 66,
    pitch: 62,
    end: 346,
    steps: 5,
  },
} as const;

/** States what the replica that changed last has kept, and what it has lost. */
function drawResult(canvas: Canvas, state: CartState): Drawing {
  const replica = state.log.at(-1)?.replica;
  if (replica === undefined) return [];
  const { panel } = GEOMETRY[canvas.layout];
  const { cart, time } = state.stamped[replica]!;
  const lost = listLost(state, replica);
  const lines = [
    `${REPLICA_NAMES[replica]} has ${cart.length > 5 ? nameItems(cart) : cart.join(', ')}`,
    lost.length > 0
      ? `timestamp ${formatTime(time!)}; lost: ${nameItems(lost)}`
      : `timestamp ${formatTime(time!)}`,
  ];
  return card(rows(inset(panel, 5), { steps: '1fr', result: 39 }).result, lines, {
    paint: lost.length > 0 ? 'bad' : 'plain',
    isBold: true,
  });
}

/** Draws the latest writes and messages under last write wins, as a sequence diagram. */
export function drawTimestamps(canvas: Canvas, state: CartState): Drawing {
  const { panel, lanes, start, first, pitch, end, steps } = GEOMETRY[canvas.layout];
  const { title } = rows(inset(panel, 8, 0), { title: 26 });
  const place = (replica: number, along: number): Point =>
    canvas.pick([lanes[replica]!, along], [along, lanes[replica]!]);
  // An item that the result lists as kept is not struck out, even if the other replica lost it.
  const kept = state.stamped[state.log.at(-1)?.replica ?? 0]!.cart;
  const lost = [0, 1]
    .flatMap((replica) => listLost(state, replica))
    .filter((item) => !kept.includes(item));

  const entries = [...state.log.entries()]
    .slice(-steps)
    .map(([index, { kind, replica, items, time }], row) => {
      const along = first + row * pitch;
      const id = `entry ${index}`;
      if (kind === 'receive')
        return arrow(place(1 - replica, along - pitch * 0.4), place(replica, along + pitch * 0.3), {
          id,
          isBold: index === state.log.length - 1,
        });
      const isLost = lost.includes(items[0]!);
      const lines = [formatTime(time), kind === 'add' ? `+ ${items[0]}` : 'rewrite'];
      return card(
        boxAt(place(replica, along), canvas.pick([92, 21], [54, 37])),
        canvas.pick([lines.join(': ')], lines),
        { id, paint: isLost ? 'bad' : REPLICA_PAINTS[replica]!, isStruck: isLost },
      );
    });
  return [
    rectangle(panel, { paint: 'well' }),
    label(title, 'Last write wins', { anchor: 'start', isBold: true }),
    label(title, 'the same writes', { anchor: 'end' }),
    REPLICA_PAINTS.map((paint, replica) => [
      line(place(replica, start), place(replica, end), { paint: 'soft' }),
      machine(place(replica, start), REPLICA_NAMES[replica]!, { paint }),
    ]),
    entries,
    drawResult(canvas, state),
  ];
}
