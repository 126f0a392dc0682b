import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import { axis } from '#drawing/sketch/axis.ts';
import {
  anchor,
  type Box,
  between,
  boxAt,
  cell,
  inset,
  type Place,
  type Point,
  rows,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  rectangle,
  type Style,
} from '#drawing/sketch/shapes.ts';
import { bold } from '#drawing/sketch/text.ts';
import { formatDistance, type SearchState } from './engine.ts';
import { listQueue, type Progress } from './search.ts';

const MIN_AXIS_END = 14;
const MIN_TICK_PITCH = 36;
const STACK_PITCH = 22;
const HOP_RISE = { min: 28, max: 78, perUnit: 1 / 6 };

export function getPaint({ settled, distances, offers }: Progress, node: string): Paint {
  if (settled.includes(node)) return 'done';
  if (offers.some((each) => each.node === node && each.result === 'better')) return 'active';
  return node in distances ? 'data' : 'plain';
}

/** Draws an arc with an arrowhead between two places on the axis. */
function drawHop(from: Point, to: Point, paint: Paint): Drawing {
  const rise = Math.min(HOP_RISE.max, HOP_RISE.min + (from[0] - to[0]) * HOP_RISE.perUnit);
  const control = anchor(between(from, to), 'top', rise);
  const style = { paint, isBold: true };
  return [curve(`M${from}Q${control} ${to}`, style), arrow(between(to, control, 0.05), to, style)];
}

/** Returns a function that places each token above the earlier ones that it would cover. */
function createStacker(size: number): (place: Place) => Box {
  const taken: Box[] = [];
  return (place) => {
    let box = boxAt(place, [size, size]);
    while (taken.some(({ x, y }) => y === box.y && Math.abs(x - box.x) < size))
      box = { ...box, y: box.y - STACK_PITCH };
    taken.push(box);
    return box;
  };
}

/** Draws the reached nodes at their distances, and a hop for each offer that is shorter. */
export function drawQueue(canvas: Canvas, area: Box, { config, steps, at }: SearchState): Drawing {
  const step = steps[at]!;
  const isDijkstra = config.algorithm === 'dijkstra';
  const { title, body } = rows(inset(area, 2, 0), { title: 26, body: '1fr', ticks: 24 });
  const { lane } = rows(inset(body, 16, 0), { hops: '1fr', lane: 36 });
  const distances = steps.flatMap(({ offers }) =>
    offers.filter(({ result }) => result !== 'worse').map(({ distance }) => distance),
  );
  const [min, max] = [Math.min(0, ...distances), Math.max(MIN_AXIS_END, ...distances)];
  const toX = scaleLinear([min, max], xRange(lane));
  const ticks = range(min, max + 1, Math.ceil((MIN_TICK_PITCH * (max - min)) / area.width));
  const boundary = toX(Math.max(...step.settled.map((node) => step.distances[node]!)));
  const stack = createStacker(canvas.pick(26, 21));
  const drawToken = (node: string, distance: number, style: Style): Drawing =>
    card(stack(cell(toX(distance), lane)), node, { ...style, isRound: true });
  const getHopEnd = (distance: number): Point => anchor(cell(toX(distance), lane), 'top', -4);
  const hops = step.offers.filter(({ former, result }) => former !== null && result !== 'worse');
  return [
    rectangle(area, { paint: 'sheet' }),
    step.settled.length > 0 &&
      rectangle(
        { ...body, width: boundary - body.x },
        { paint: 'good', id: 'settled', isBold: true },
      ),
    label(
      inset(title, 6),
      bold(isDijkstra ? 'Settled nodes, then priority queue' : 'No node is ever settled'),
      { anchor: 'start' },
    ),
    label(inset(title, 6), 'Distance from S →', { anchor: 'end', paint: 'soft' }),
    axis(toX, lane, 'bottom', { ticks, format: formatDistance }),
    hops.map(({ former, distance, result }) =>
      drawHop(getHopEnd(former!), getHopEnd(distance), result === 'late' ? 'bad' : 'active'),
    ),
    [...step.settled, ...listQueue(step)].map((node) =>
      drawToken(node, step.distances[node]!, {
        paint: getPaint(step, node),
        isBold: true,
        id: `queued ${node}`,
      }),
    ),
    isDijkstra &&
      hops.map(({ node, former, distance, result }) =>
        result === 'late'
          ? drawToken(node, distance, { paint: 'failed', isDashed: true })
          : drawToken(node, former!, { paint: 'soft', isDashed: true }),
      ),
  ];
}
