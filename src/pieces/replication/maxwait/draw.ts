import { range } from 'd3-array';
import { scaleLinear } from 'd3-scale';
import {
  anchor,
  beside,
  boxAt,
  inset,
  inside,
  type Point,
  type Size,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { omitCovered } from '#drawing/sketch/overlap.ts';
import {
  arrow,
  card,
  curve,
  type Drawing,
  label,
  line,
  rectangle,
  slider,
} from '#drawing/sketch/shapes.ts';
import { listArrived, type StreamState } from './engine.ts';
import { formatWindow, getWindow, LAST_ARRIVAL, listResults, WINDOW_SECONDS } from './windows.ts';

const WATERMARK: Size = [104, 36];
const SOURCE: Size = [7, 7];
const EVENT: Size = [21, 21];
/** Size of an event that would otherwise cover its neighbour's number. */
const FLAT_EVENT: Size = [21, 14];
const HANDLE: Size = [26, 26];

const END = LAST_ARRIVAL + 1;
const TOP = 25;
const CHART = { left: 26, top: 21, bottom: 346 };
/** Width of one second of arrival time. */
const PITCH = { wide: 20.5, narrow: 11.9 };
const RESULT = { wide: [96, 54], narrow: [162, 42] } as const;

const toY = scaleLinear([0, TOP], [CHART.bottom, CHART.top]);
const locate = (canvas: Canvas, arrival: number, time: number): Point => [
  CHART.left + arrival * PITCH[canvas.layout],
  toY(time),
];

function drawWindow(canvas: Canvas, state: StreamState, start: number, front: Drawing): Drawing {
  const arrived = listArrived(state);
  const end = start + WINDOW_SECONDS;
  const [left, top] = locate(canvas, 0, Math.min(TOP, end));
  const [right, bottom] = locate(canvas, END, start);
  const closedAt = arrived.find(({ watermark }) => watermark >= end)?.arrival;
  const shapes: Drawing[] = [
    rectangle(
      { x: left, y: top, width: right - left, height: bottom - top - 2 },
      { paint: 'sheet' },
    ),
    label([left + 6, top + 13], `Window ${formatWindow(start)}`, { anchor: 'start', isBold: true }),
  ];
  if (closedAt === undefined) return shapes;
  const [x] = locate(canvas, closedAt, 0);
  const counts = listResults(arrived, start).map(({ count }) => count);
  const count = counts.at(-1) ?? 0;
  const known = arrived.filter(({ time }) => getWindow(time) === start).length;
  const isCorrect = count === known;
  const middle = (top + bottom) / 2;
  const lines = [
    `count: ${counts.length > 1 ? `${counts[0]} → ` : ''}${count}`,
    isCorrect ? 'none dropped' : `${known - count} dropped`,
  ];
  const style = { paint: isCorrect ? 'good' : 'bad', isBold: true } as const;
  const result = canvas.pick(
    beside([canvas.width, middle], 'left', RESULT.wide, 2),
    inside(inset(canvas, 9, 3), start === 0 ? 'bottom-left' : 'bottom-right', RESULT.narrow),
  );
  return [
    shapes,
    rectangle({ x, y: top, width: right - x, height: bottom - top - 2 }, { paint: 'soft' }),
    right - x > 100 &&
      omitCovered(canvas, label([(x + right) / 2, bottom - 20], `closed at ${closedAt} s`), front),
    canvas.pick(
      [arrow([right, middle], result), card(result, lines, style)],
      [card(result, lines.with(0, `${formatWindow(start)}, ${lines[0]}`), style)],
    ),
  ];
}

/** Above the diagonal, where no event arrives and no window is closed. */
const WATERMARK_LABEL: Point = [86, 140];

function drawWatermark(canvas: Canvas, state: StreamState): Drawing {
  const points = listArrived(state)
    .filter(({ watermark }) => watermark >= 0)
    .map(({ arrival, watermark }) => locate(canvas, arrival, watermark));
  if (points.length === 0) return [];
  const style = { paint: 'accent', isBold: true } as const;
  const lines = [
    `Watermark: ${listArrived(state).at(-1)!.watermark}`,
    `newest − ${state.config.wait} s`,
  ];
  return [
    curve(
      `M${points[0]}${points.map(([x, y]) => `H${x}V${y}`).join('')}h${PITCH[canvas.layout]}`,
      style,
    ),
    card(boxAt(WATERMARK_LABEL, WATERMARK), lines, { paint: 'accent', id: 'watermark' }),
  ];
}

function drawEvents(canvas: Canvas, state: StreamState): Drawing {
  const arrived = listArrived(state);
  return arrived.map(({ time, arrival, isLate }, i) => {
    const paint = i === arrived.length - 1 ? 'active' : 'data';
    const hasNeighbour = arrived.some(
      (other) =>
        Math.abs(other.time - time) === 1 && Math.abs(other.arrival - arrival) <= canvas.pick(0, 1),
    );
    return card(
      boxAt(locate(canvas, arrival, time), hasNeighbour ? FLAT_EVENT : EVENT),
      `${time}`,
      {
        paint: isLate ? 'failed' : paint,
        isRound: true,
        id: `event ${time}`,
        from: `source ${time}`,
      },
    );
  });
}

export function drawStream(canvas: Canvas, state: StreamState): Drawing {
  const arrived = listArrived(state);
  const at = (arrival: number, time: number) => locate(canvas, arrival, time);
  const next = state.events.filter(
    ({ time }) =>
      !arrived.some((each) => each.time === time) && time <= (arrived.at(-1)?.arrival ?? 0) + 2,
  );
  const events = drawEvents(canvas, state);
  const lateNote = arrived
    .filter(({ isLate, arrival }) => isLate && arrival < 23)
    .slice(-1)
    .map(({ arrival, time }) =>
      label(anchor(at(arrival, time), 'right', 15), 'late', {
        paint: 'bad',
        isBold: true,
        anchor: 'start',
      }),
    );
  return [
    label([2, 9], '↑ Event time (s): when it happened', { anchor: 'start' }),
    label(
      [at(END / 2, 0)[0], CHART.bottom + 29],
      'Arrival time (s): when it reached the processor →',
    ),
    range(0, TOP, WINDOW_SECONDS).map((start) =>
      drawWindow(canvas, state, start, [events, lateNote]),
    ),
    range(0, TOP, 5).map((tick) => [
      label(anchor(at(0, tick), 'left', 6), `${tick}`, { anchor: 'end', paint: 'soft' }),
      label([at(tick + 5, 0)[0], CHART.bottom + 11], `${tick + 5}`, { paint: 'soft' }),
    ]),
    line(at(0, 0), at(TOP, TOP), { paint: 'soft', isDashed: true }),
    label(at(22, 23.5), 'no delay', { paint: 'soft', anchor: 'end' }),
    drawWatermark(canvas, state),
    arrived.map(({ time, arrival, isLate }) =>
      line(at(time, time), at(arrival, time), { paint: isLate ? 'bad' : 'data' }),
    ),
    next.map(({ time }) =>
      rectangle(boxAt(at(time, time), SOURCE), {
        paint: 'soft',
        isRound: true,
        id: `source ${time}`,
      }),
    ),
    events,
    omitCovered(canvas, lateNote, events),
  ];
}

/** Lists the indices of the arrived events, in an order that a drag does not change. */
function listDraggable(state: StreamState): number[] {
  const times = listArrived(state).map(({ time }) => time);
  return range(state.events.length).filter((i) => times.includes(state.events[i]!.time));
}

export const drawSliders = (canvas: Canvas, state: StreamState): Drawing =>
  listDraggable(state).map((i) => {
    const { time, arrival } = state.events[i]!;
    return slider(boxAt(locate(canvas, arrival, time), HANDLE), {
      name: `Arrival of event ${time}`,
      value: arrival,
      stops: range(time, END).map((value) => ({
        value,
        at: locate(canvas, value, time),
        action: { type: 'move', event: i, arrival: value },
      })),
    });
  });
