import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import type { Paint } from '#drawing/paints.ts';
import { axis } from '#drawing/sketch/axis.ts';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  centre,
  columns,
  enclose,
  inset,
  rows,
  type Size,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { badge, card, type Drawing, label, line, rectangle } from '#drawing/sketch/shapes.ts';
import { bold, firstThatFits } from '#drawing/sketch/text.ts';
import { drawStacks } from './draw-stacks.ts';
import type { PlatformState } from './engine.ts';
import { assignRequests, RUN_MS } from './model.ts';

const MIN_SPAN_MS = 4400;
const MIN_LANES = 4;
const REQUEST: Size = [7, 7];
const REQUEST_PITCH = 17;
const BADGE_ROOM = 12;

export function drawPlatform(canvas: Canvas, state: PlatformState): Drawing {
  const { config, arrivals, now, nextArrival } = state;
  const { instances, calls } = assignRequests(config, arrivals);
  const row = rows(inset(canvas, 1), {
    bursts: 31,
    requests: 24,
    lanes: 138,
    axis: 28,
    stacks: '1fr',
  });
  const { chart } = columns(row.lanes, { names: canvas.pick(83, 21), chart: '1fr', margin: 9 });
  const lanes = rows(inset(chart, 0, 3), Math.max(MIN_LANES, instances.length), 6);
  const endMs = Math.max(MIN_SPAN_MS, nextArrival);
  const toX = scaleLinear([0, endMs], xRange(chart));
  const getPeriod = (lane: number, start: number, end: number): Box =>
    enclose(cell(toX(start), lanes[lane]!), cell(toX(end), lanes[lane]!));

  /** Draws the part of an interval that has passed. */
  const drawBar = (lane: number, start: number, end: number, paint: Paint, text = ''): Drawing =>
    start < Math.min(end, now) &&
    card(getPeriod(lane, start, Math.min(end, now)), firstThatFits(text, ''), {
      paint,
      id: `${paint} ${lane} ${start}`,
      from: `request ${start}`,
    });

  function drawInstance(lane: number): Drawing {
    const { createdAt, idleAt, removedAt } = instances[lane]!;
    const end = Math.min(now, removedAt);
    const next = arrivals.find((at) => at >= removedAt) ?? endMs;
    return [
      label(cell(canvas, lanes[lane]!), `${canvas.pick('Instance ', '')}${lane + 1}`, {
        anchor: 'start',
      }),
      drawBar(lane, createdAt, removedAt, 'plain'),
      idleAt < end &&
        label(inset(getPeriod(lane, idleAt, end), BADGE_ROOM, 0), firstThatFits('idle', '')),
      removedAt <= now && [
        badge(cell(toX(end), lanes[lane]!), 'cross', { paint: 'soft' }),
        label(inset(getPeriod(lane, end, next), BADGE_ROOM, 0), firstThatFits('removed', ''), {
          anchor: 'start',
        }),
      ],
    ];
  }

  function drawArrival(at: number): Drawing {
    const burst = calls.filter(({ arrival }) => arrival === at);
    const first = centre(cell(toX(at), row.requests));
    const unit = !canvas.isNarrow || endMs === MIN_SPAN_MS ? ' ms' : '';
    return [
      line(first, centre(cell(toX(at), lanes[burst.at(-1)!.instance]!))),
      burst.map(({ waitMs }, i) => {
        const box = boxAt(anchor(first, 'top', i * REQUEST_PITCH), REQUEST);
        return [
          rectangle(box, {
            isRound: true,
            isBold: true,
            id: i === 0 ? `request ${at}` : undefined,
          }),
          at + waitMs + RUN_MS <= now &&
            label(anchor(box, 'right', 3), bold(`${waitMs + RUN_MS}${unit}`), {
              anchor: 'start',
              paint: waitMs ? 'bad' : 'good',
            }),
        ];
      }),
    ];
  }

  return [
    !canvas.isNarrow && label(row.requests, bold('Requests'), { anchor: 'start' }),
    lanes.map((lane) => rectangle(lane, { paint: 'well' })),
    instances.length === 0 && label(lanes[0]!, 'No instance is running'),
    range(instances.length).map(drawInstance),
    [...new Set(arrivals)].map(drawArrival),
    calls.map(({ arrival, instance, waitMs }) => [
      drawBar(instance, arrival, arrival + waitMs, 'e', 'cold'),
      drawBar(instance, arrival + waitMs, arrival + waitMs + RUN_MS, 'done', 'run'),
    ]),
    axis(toX, chart, 'bottom', { ticks: range(0, endMs, 1000), format: (ms) => `${ms / 1000} s` }),
    drawStacks(canvas, row.stacks, state),
  ];
}
