import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import { boxAt, type Point } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  line,
  machine,
  shade,
} from '#drawing/sketch/shapes.ts';
import { firstThatFits } from '#drawing/sketch/text.ts';
import { type CartState, type Entry, REPLICA_NAMES } from './engine.ts';
import { covers, formatVector, type Vector } from './versions.ts';

export const REPLICA_PAINTS: readonly Paint[] = ['a', 'b'];

const GEOMETRY = {
  wide: { left: 26, right: 396, top: 72, bottom: 246, carts: 304, cartPitch: 48, cartWidth: 402 },
  narrow: { left: 24, right: 324, top: 46, bottom: 160, carts: 212, cartPitch: 45, cartWidth: 316 },
} as const;
const NODE_SIZE = [44, 21] as const;

type Locate = (vector: Vector) => Point;

/** Draws the arrows from the versions that a write has read to the version that it has made. */
function drawWrite({ own, incoming, items, replica }: Entry, place: Locate): Drawing {
  const [x, y] = place(incoming[0]!.vector);
  const style = { paint: REPLICA_PAINTS[replica]!, isBold: true };
  return own.map(({ vector }) => {
    const start = place(vector);
    const [dx, dy] = [x - start[0], y - start[1]];
    const edge = arrow(start, boxAt([x, y], NODE_SIZE), {
      ...style,
      isDashed: own.length > 1,
    });
    const hasRoom = place([0, 0])[1] - place([0, 1])[1] > 50;
    if (own.length > 1 || !hasRoom) return [edge];
    const isAtEdge = vector[0]! >= 4;
    const text = `+ ${items[0]}`;
    return [
      edge,
      dy === 0
        ? label([x - dx / 2, y - 18], text, style)
        : label([isAtEdge ? x - 7 : x + 7, y - dy * 0.38], text, {
            ...style,
            anchor: isAtEdge ? 'end' : 'start',
          }),
    ];
  });
}

/** Lists the versions that a replica holds, each with its cart. */
function drawCarts(canvas: Canvas, { versions, log }: CartState, replica: number): Drawing {
  const { carts, cartPitch, cartWidth } = GEOMETRY[canvas.layout];
  const y = carts + replica * cartPitch;
  const held = versions[replica]!;
  const paint = REPLICA_PAINTS[replica]!;
  const areSiblings = held.length > 1;
  const cards = held.map(({ cart, vector }, i) => {
    const text = `${formatVector(vector)}: ${cart.join(', ') || 'empty cart'}`;
    return card(
      boxAt(
        [33 + cartWidth / 2, y + (i - (held.length - 1) / 2) * 22],
        [cartWidth, areSiblings ? 20 : 28],
      ),
      areSiblings ? firstThatFits(`sibling ${text}`, text) : text,
      {
        paint: areSiblings ? 'active' : paint,
        id: `cart ${replica} ${vector}`,
        from: log.at(-1)?.kind === 'receive' ? `cart ${1 - replica} ${vector}` : undefined,
      },
    );
  });
  return [machine([14, y - 1], REPLICA_NAMES[replica]!, { paint }), cards];
}

/** Draws every version at the coordinates of its vector, above the replicas' carts. */
export function drawVectors(canvas: Canvas, state: CartState): Drawing {
  const { left, right, top, bottom } = GEOMETRY[canvas.layout];
  const held = state.versions.flat();
  const columns = Math.max(4, ...held.map(({ vector }) => vector[0]!));
  const rows = Math.max(2, ...held.map(({ vector }) => vector[1]!));
  const toX = scaleLinear([0, columns], [left, right]);
  const toY = scaleLinear([0, rows], [bottom, top]);
  const place: Locate = ([a, b]) => [toX(a!), toY(b!)];
  const writes = state.log.filter(({ kind }) => kind !== 'receive');
  const siblings = state.versions.filter(({ length }) => length > 1).flat();
  const current = writes.filter(({ incoming }) => held.includes(incoming[0]!));
  const areConcurrent = held.some((a) => held.some((b) => !covers(a, b) && !covers(b, a)));

  const areas = current.map(({ incoming, replica }) => {
    const [x, y] = place(incoming[0]!.vector);
    const outline = `M${left} ${bottom}H${x}V${y}H${left}Z`;
    const style = { paint: REPLICA_PAINTS[replica]! };
    return [shade(outline, style), curve(outline, style)];
  });
  const nodes = writes.map(({ own, incoming }) => {
    const version = incoming[0]!;
    return card(boxAt(place(version.vector), NODE_SIZE), formatVector(version.vector), {
      paint: siblings.includes(version) ? 'active' : 'plain',
      isRound: true,
      isBold: held.includes(version),
      id: `version ${version.vector}`,
      from: `version ${own[0]!.vector}`,
    });
  });
  const noteY = canvas.pick(36, 24);
  const ticks = [
    range(1, columns + 1).map((a) => line(place([a, 0]), place([a, -0.07]), { paint: 'soft' })),
    range(1, rows + 1).map((b) => line(place([0, b]), place([-0.07, b]), { paint: 'soft' })),
  ];
  return [
    label([0, canvas.pick(14, 7)], 'Version vectors: [writes at A, writes at B]', {
      anchor: 'start',
      isBold: true,
    }),
    areas,
    ticks,
    arrow([left, bottom], [right + 22, bottom], { paint: 'soft' }),
    arrow([left, bottom], [left, noteY + 11], { paint: 'soft' }),
    label([right + 24, bottom + 20], 'writes at A', { paint: 'a', anchor: 'end', isBold: true }),
    label([0, noteY], 'writes at B', { paint: 'b', anchor: 'start', isBold: true }),
    areConcurrent &&
      label([left, bottom + 20], 'Concurrent: neither covers the other', {
        anchor: 'start',
        isBold: true,
      }),
    writes.map((entry) => drawWrite(entry, place)),
    card(boxAt(place([0, 0]), NODE_SIZE), '[0, 0]', { isRound: true, id: 'version 0,0' }),
    nodes,
    [0, 1].map((replica) => drawCarts(canvas, state, replica)),
  ];
}
