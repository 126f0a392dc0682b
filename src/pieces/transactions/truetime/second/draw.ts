import { range } from 'd3-array';
import { anchor, boxAt, centre, inset, type Point, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import {
  arrow,
  card,
  type Drawing,
  label,
  line,
  machine,
  rectangle,
  slider,
} from '#drawing/sketch/shapes.ts';
import { A, NODES, toShift } from '../clocks.ts';
import {
  type ClockEvent,
  END,
  formatStamp,
  type HybridState,
  MAX_ERROR,
  START,
  stampEvents,
} from './model.ts';

export const HEIGHT = 380;
const COLOURS = ['a', 'b'] as const;
const TIMES = Array.from({ length: END - START + 1 }, (_, i) => START + i);
/** Time runs to the right, or down on a phone. `rulers` and `cards` are distances from a run's middle. */
const GEOMETRY = {
  wide: {
    machine: 26,
    first: 82,
    pitch: 64,
    rulers: 24,
    cards: 60,
    inset: 11,
  },
  narrow: {
    machine: 44,
    first: 79,
    pitch: 31.5,
    rulers: 22,
    cards: 60,
    inset: 0,
  },
} as const;

function placeRun(canvas: Canvas, slot: number, count: number) {
  const geometry = GEOMETRY[canvas.layout];
  const panel = rows(canvas.turnBox(canvas), count, 4)[slot]!;
  const middle = centre(panel)[1] + geometry.inset;
  const spread = count === 1 ? 36 : 0;
  return {
    ...geometry,
    panel: canvas.turnBox(panel),
    orient: (along: number, across: number): Point => canvas.pick([along, across], [across, along]),
    toTime: (time: number): number => geometry.first + (time - START) * geometry.pitch,
    toSide: (node: number, distance: number): number =>
      middle + (node === A ? -1 : 1) * (distance + spread),
  };
}

const listRuns = ({ earlier, events }: HybridState): (readonly ClockEvent[])[] =>
  earlier.length > 0 ? [earlier, events] : [events];

function drawRun(canvas: Canvas, state: HybridState, slot: number): Drawing {
  const runs = listRuns(state);
  const place = placeRun(canvas, slot, runs.length);
  const { orient, toTime, toSide, rulers, cards, pitch, panel } = place;
  const events = stampEvents(runs[slot]!, state.errors);
  return [
    rectangle(panel, { paint: 'sheet' }),
    label(
      anchor(inset(panel, 10, 14), 'top-left'),
      events.some(({ isReceipt }) => isReceipt) ? 'With a message' : 'No message sent',
      { anchor: 'start', isBold: true },
    ),
    COLOURS.map((paint, node) => [
      machine(orient(place.machine, toSide(node, rulers)), NODES[node]!, { paint }),
      rectangle(
        boxAt(
          orient(toTime((START + END) / 2), toSide(node, rulers)),
          orient(TIMES.length * pitch, 22),
        ),
        { paint },
      ),
      TIMES.map((time) =>
        label(orient(toTime(time), toSide(node, rulers)), `${time + state.errors[node]!}`),
      ),
    ]),
    events.map(({ node, time, name, stamp, isReceipt, isReversed }, i) => {
      const sent = isReceipt ? events.slice(0, i).findLast((each) => each.node === A) : undefined;
      const paint = isReversed ? 'failed' : COLOURS[node]!;
      const [edge, at] = [
        orient(toTime(time), toSide(node, rulers + 11)),
        orient(toTime(time), toSide(node, cards)),
      ];
      return [
        sent &&
          arrow(
            orient(toTime(sent.time), toSide(A, rulers - 11)),
            orient(toTime(time), toSide(node, rulers - 13)),
            { paint: 'a', isBold: true },
          ),
        line(edge, at, { paint, isBold: true }),
        card(boxAt(at, canvas.pick([60, 38], [48, 31])), [name, formatStamp(stamp)], {
          paint,
          isBold: true,
          id: `event ${slot} ${time}`,
          from: sent && `event ${slot} ${sent.time}`,
        }),
      ];
    }),
  ];
}

export const drawRuns = (canvas: Canvas, state: HybridState): Drawing =>
  listRuns(state).map((_, slot) => drawRun(canvas, state, slot));

export function drawSliders(canvas: Canvas, state: HybridState): Drawing {
  const count = listRuns(state).length;
  const { orient, toTime, toSide, rulers, pitch } = placeRun(canvas, count - 1, count);
  return state.errors.map((error, node) => {
    const ruler = boxAt(
      orient(toTime((START + END) / 2), toSide(node, rulers)),
      orient(TIMES.length * pitch, 44),
    );
    return slider(ruler, {
      name: `Error of ${NODES[node]}’s clock, in ms`,
      value: error,
      stops: range(-MAX_ERROR, MAX_ERROR + 1).map((value) => ({
        value,
        at: orient(-value * pitch, 0),
        action: toShift(node, value - error),
      })),
    });
  });
}
