import { scaleLinear } from 'd3-scale';
import {
  anchor,
  type Box,
  boxAt,
  cell,
  columns,
  inset,
  type Point,
  rows,
  xRange,
} from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { A, B } from './model.ts';

/** Real times at the ends of the rulers, in milliseconds. */
export const [START, END] = [94, 346];
const WRITE = { width: 76, height: 41 } as const;

/** Places of one node, by real time. Time runs to the right, and a phone turns it downwards. */
export interface Lane {
  readonly paint: 'a' | 'b';
  readonly ruler: Box;
  readonly machine: Box;
  readonly name: Box;
  getWrite(time: number): Box;
  /** Point on the ruler's edge that faces the writes. */
  getOuter(time: number): Point;
  /** Point on the ruler's edge that faces the other node, or at a distance from it. */
  getInner(time: number, distance?: number): Point;
  /** Place for a label between the rulers. */
  getNote(time: number): Point;
}

export interface ClocksLayout {
  readonly lanes: readonly Lane[];
  /** These two boxes are not turned on a phone. */
  readonly heading: Box;
  readonly cards: Box;
}

export function layOutClocks(canvas: Canvas): ClocksLayout {
  const { pick, turnBox } = canvas;
  const { top, chart, cards } = rows(canvas, {
    top: pick(24, 0),
    chart: '1fr',
    gap: pick(14, 6),
    cards: pick(84, 106),
  });
  const { names, times } = columns(inset(turnBox(chart), 0, 1), {
    names: pick(92, 44),
    times: '1fr',
  });
  const toX = scaleLinear([START, END], xRange(times)).clamp(true);
  const write = turnBox({ x: 0, y: 0, ...WRITE });
  const [stem, thickness, noteDistance] = [pick(11, 6), pick(29, 35), pick(14, 29)];
  const strips = rows(times, {
    writesOfA: write.height,
    stemsOfA: stem,
    rulerOfA: thickness,
    network: '1fr',
    rulerOfB: thickness,
    stemsOfB: stem,
    writesOfB: write.height,
  });

  function createLane(node: number, ruler: Box, writes: Box): Lane {
    const getInner = (time: number, distance = 0): Point =>
      anchor(cell(toX(time), ruler), node === A ? 'bottom' : 'top', distance);
    return {
      paint: node === A ? 'a' : 'b',
      ruler,
      machine: cell(names, ruler),
      name: cell(names, writes),
      getWrite: (time) => boxAt(cell(toX(time), writes), [write.width, write.height]),
      getOuter: (time) => getInner(time, -thickness),
      getInner,
      getNote: (time) => getInner(time, noteDistance),
    };
  }
  return {
    lanes: [
      createLane(A, strips.rulerOfA, strips.writesOfA),
      createLane(B, strips.rulerOfB, strips.writesOfB),
    ],
    heading: pick(cell(times, top), turnBox(names)),
    cards,
  };
}
