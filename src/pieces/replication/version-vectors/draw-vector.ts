import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import {
  anchor,
  type Box,
  between,
  boxAt,
  columns,
  enclose,
  type Point,
  rows,
  type Size,
  xRange,
  yRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { omitCovered } from '#drawing/sketch/overlap.ts';
import { traceBracket } from '#drawing/sketch/paths.ts';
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
import { layOutVectors } from './layout.ts';
import { covers, formatVector, type Vector } from './versions.ts';

export const REPLICA_PAINTS: readonly Paint[] = ['a', 'b'];

const NODE_SIZE: Size = [44, 21];
const CART = { height: 28, siblingHeight: 20, gap: 2 } as const;
/** Place of an item's name at its arrow, and the height of a step that leaves room for it. */
const ITEM = { above: 18, beside: 7, share: 0.62, minStep: 50 } as const;
/** Length of a tick, as a share of one step. */
const TICK = 0.07;

type Locate = (vector: Vector) => Point;

/** Draws the arrows from the versions that a write has read to the version that it has made. */
function drawWrite({ own, incoming, items, replica }: Entry, place: Locate): Drawing {
  const end = place(incoming[0]!.vector);
  const style = { paint: REPLICA_PAINTS[replica]!, isBold: true };
  return own.map(({ vector }) => {
    const start = place(vector);
    const edge = arrow(start, boxAt(end, NODE_SIZE), {
      ...style,
      isDashed: own.length > 1,
    });
    const hasRoom = place([0, 0])[1] - place([0, 1])[1] > ITEM.minStep;
    if (own.length > 1 || !hasRoom) return [edge];
    const isAtEdge = vector[0]! >= 4;
    const text = `+ ${items[0]}`;
    return [
      edge,
      start[1] === end[1]
        ? label(anchor(between(start, end), 'top', ITEM.above), text, style)
        : label(
            anchor(between(start, end, ITEM.share), isAtEdge ? 'left' : 'right', ITEM.beside),
            text,
            {
              ...style,
              anchor: isAtEdge ? 'end' : 'start',
            },
          ),
    ];
  });
}

/** Lists the versions that a replica holds, each with its cart. */
function drawCarts(row: Box, { versions, log }: CartState, replica: number): Drawing {
  const { head, list } = columns(row, { head: 28, gap: 5, list: '1fr' });
  const held = versions[replica]!;
  const paint = REPLICA_PAINTS[replica]!;
  const areSiblings = held.length > 1;
  const height = areSiblings
    ? held.length * (CART.siblingHeight + CART.gap) - CART.gap
    : CART.height;
  const slots = rows(boxAt(list, [list.width, height]), held.length, CART.gap);
  const cards = held.map(({ cart, vector }, i) => {
    const text = `${formatVector(vector)}: ${cart.join(', ') || 'empty cart'}`;
    return card(slots[i]!, areSiblings ? firstThatFits(`sibling ${text}`, text) : text, {
      paint: areSiblings ? 'active' : paint,
      id: `cart ${replica} ${vector}`,
      from: log.at(-1)?.kind === 'receive' ? `cart ${1 - replica} ${vector}` : undefined,
    });
  });
  return [machine(head, REPLICA_NAMES[replica]!, { paint }), cards];
}

/** Draws every version at the coordinates of its vector, above the replicas' carts. */
export function drawVectors(canvas: Canvas, state: CartState): Drawing {
  const { title, plot, axes, xName, yName, carts } = layOutVectors(canvas);
  const origin = anchor(plot, 'bottom-left');
  const held = state.versions.flat();
  const maxA = Math.max(4, ...held.map(({ vector }) => vector[0]!));
  const maxB = Math.max(2, ...held.map(({ vector }) => vector[1]!));
  const toX = scaleLinear([0, maxA], xRange(plot));
  const toY = scaleLinear([maxB, 0], yRange(plot));
  const place: Locate = ([a, b]) => [toX(a!), toY(b!)];
  const writes = state.log.filter(({ kind }) => kind !== 'receive');
  const siblings = state.versions.filter(({ length }) => length > 1).flat();
  const current = writes.filter(({ incoming }) => held.includes(incoming[0]!));
  const areConcurrent = held.some((a) => held.some((b) => !covers(a, b) && !covers(b, a)));

  const areas = current.map(({ incoming, replica }) => {
    const corners = traceBracket(enclose(origin, place(incoming[0]!.vector)));
    const outline = [...corners, corners[0]!];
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
  const yLabel = label(yName, 'writes at B', { paint: 'b', anchor: 'start', isBold: true });
  const ticks = [
    range(1, maxA + 1).map((a) => line(place([a, 0]), place([a, -TICK]), { paint: 'soft' })),
    range(1, maxB + 1).map((b) => line(place([0, b]), place([-TICK, b]), { paint: 'soft' })),
  ];
  return [
    label(title, 'Version vectors: [writes at A, writes at B]', {
      anchor: 'start',
      isBold: true,
    }),
    areas,
    ticks,
    arrow(origin, anchor(axes, 'bottom-right'), { paint: 'soft' }),
    arrow(origin, anchor(axes, 'top-left'), { paint: 'soft' }),
    label(xName, 'writes at A', { paint: 'a', anchor: 'end', isBold: true }),
    yLabel,
    areConcurrent &&
      label(xName, 'Concurrent: neither covers the other', {
        anchor: 'start',
        isBold: true,
      }),
    writes.map((entry) => omitCovered(canvas, drawWrite(entry, place), yLabel)),
    card(boxAt(origin, NODE_SIZE), '[0, 0]', { isRound: true, id: 'version 0,0' }),
    nodes,
    carts.map((row, replica) => drawCarts(row, state, replica)),
  ];
}
