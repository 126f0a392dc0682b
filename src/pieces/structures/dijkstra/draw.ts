import { range } from 'd3-array';
import {
  anchor,
  between,
  boxAt,
  inset,
  type Point,
  rows,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { arrow, card, type Drawing, label, slider } from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { drawQueue, getPaint } from './draw-queue.ts';
import { formatDistance, isDone, nameEdge, type SearchState, WEIGHT_RANGE } from './engine.ts';
import { EDGES, NODES, type Progress, tracePath } from './search.ts';

const NODE: Size = [42, 44];
/** Distance of an arrow's end from the centre of its node. */
const EDGE_GAP = 24;
const WEIGHT: Size = [26, 20];
const HANDLE: Size = [36, 32];
/** Length of a drag that changes a weight by 1. */
const DRAG_PITCH = 10;
const OFFER_PAINTS = { better: 'active', worse: 'soft', late: 'bad' } as const;

type PointsByNode = Readonly<Record<Canvas['layout'], Readonly<Record<string, Point>>>>;

/** The nodes are placed by hand, so that each edge has room for a sum. */
const PLACES: PointsByNode = {
  wide: {
    S: [26, 134],
    A: [142, 44],
    B: [172, 222],
    C: [270, 118],
    D: [446, 44],
    E: [446, 222],
    F: [566, 76],
    G: [566, 222],
    T: [672, 150],
  },
  narrow: {
    S: [165, 24],
    A: [300, 56],
    B: [50, 90],
    C: [180, 136],
    D: [300, 220],
    E: [50, 220],
    F: [260, 318],
    G: [50, 326],
    T: [160, 362],
  },
};
const ABOVE: Point = [0, -32];
const BELOW: Point = [0, 33];
/** Where a node's note goes if there is no room above the node. */
const NOTE_OFFSETS: PointsByNode = {
  wide: { B: BELOW, E: BELOW, G: BELOW },
  narrow: { S: [-48, -8], D: [24, 33], E: [-26, -30], F: BELOW, G: BELOW },
};

function placeEdge({ layout }: Canvas, edge: string): Record<'start' | 'middle' | 'end', Point> {
  const [from, to] = [PLACES[layout][edge[0]!]!, PLACES[layout][edge[1]!]!];
  const gap = EDGE_GAP / Math.hypot(to[0] - from[0], to[1] - from[1]);
  return { start: between(from, to, gap), middle: between(from, to), end: between(to, from, gap) };
}

function drawHandle(canvas: Canvas, { weights }: SearchState, edge: string): Drawing {
  const { middle } = placeEdge(canvas, edge);
  const stops = range(WEIGHT_RANGE.min, WEIGHT_RANGE.max + 1).map((weight) => ({
    value: weight,
    at: anchor(middle, 'right', weight * DRAG_PITCH),
    action: { type: 'weigh', edge, weight },
  }));
  return slider(boxAt(middle, HANDLE), {
    name: `Weight of ${nameEdge(edge)}`,
    value: weights[edge]!,
    stops,
  });
}

function drawEdge(canvas: Canvas, state: SearchState, edge: string): Drawing {
  const step = state.steps[state.at]!;
  const { start, middle, end } = placeEdge(canvas, edge);
  const weight = state.weights[edge]!;
  const offer = step.offers.find((each) => each.edge === edge);
  if (offer && !isDone(state) && step.settled.length > 0) {
    const term = `${weight < 0 ? '−' : '+'}${Math.abs(weight)}`;
    const sum = `${formatDistance(offer.distance - weight)}${term}=${formatDistance(offer.distance)}`;
    const style = { paint: OFFER_PAINTS[offer.result], isBold: offer.result !== 'worse' };
    const box = inset(boxAt(middle, [canvas.measure(sum, style), WEIGHT[1]]), -5, 0);
    return [arrow(start, end, style), card(box, sum, style)];
  }
  const isBold = isDone(state) ? tracePath(step).includes(edge) : step.via[edge[1]!] === edge;
  const isMarked = isDone(state) ? isBold : offer !== undefined;
  const weightPaint = weight < 0 ? 'bad' : 'sheet';
  return [
    arrow(start, end, { paint: isBold ? 'plain' : 'soft', isBold }),
    card(boxAt(middle, WEIGHT), formatDistance(weight), {
      paint: isMarked ? 'active' : weightPaint,
      isBold: true,
    }),
  ];
}

function drawFormerDistances({ layout }: Canvas, { offers }: Progress): Drawing {
  return offers.map(({ node, former, result }) => {
    if (former === null || result !== 'better') return null;
    const [x, y] = PLACES[layout][node]!;
    const [dx, dy] = NOTE_OFFSETS[layout][node] ?? ABOVE;
    return label([x + dx, y + dy], bold(`was ${formatDistance(former)}`));
  });
}

export function drawSearch(canvas: Canvas, state: SearchState): Drawing {
  const step = state.steps[state.at]!;
  const { queue } = rows(canvas, { graph: '1fr', queue: 126 });
  return [
    EDGES.map((edge) => [drawEdge(canvas, state, edge), drawHandle(canvas, state, edge)]),
    NODES.map((node) =>
      card(
        boxAt(PLACES[canvas.layout][node]!, NODE),
        [node, formatDistance(step.distances[node])],
        { paint: getPaint(step, node), isRound: true, isBold: true, id: node },
      ),
    ),
    drawFormerDistances(canvas, step),
    drawQueue(canvas, queue, state),
  ];
}
