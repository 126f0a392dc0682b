import { toPercent } from '#drawing/percent.ts';

/** Rectangle with horizontal values as percentages, and vertical ones in CSS pixels. */
export interface Box {
  readonly x: string;
  readonly y: number;
  readonly width: string;
  readonly height: number;
  readonly centreX: string;
  readonly centreY: number;
}

/**
 * Geometry of a program with its lanes. A lane is one kind of fault, or one attempt. Position `i` is
 * the cut before line `i`.
 */
export interface Layout {
  readonly id: 'across' | 'down';
  readonly height: number;
  /** Top of the strip below the lanes, for the legend or the counters. */
  readonly footerY: number;
  getLine(index: number): Box;
  /** Frame around the lines from one index to another. */
  getFrame(from: number, to: number): Box;
  getCut(position: number): {
    readonly x1: string;
    readonly y1: number;
    readonly x2: string;
    readonly y2: number;
  };
  getCell(position: number, lane: number): Box;
  /** Bar in a lane, along one line. */
  getTrack(index: number, lane: number): Box;
}

const toBox = (x: number, y: number, width: number, height: number): Box => ({
  x: toPercent(x),
  y,
  width: toPercent(width),
  height,
  centreX: toPercent(x + width / 2),
  centreY: y + height / 2,
});

/** Lays the lines out from left to right, with the lanes below them. */
export function layOutAcross(lineCount: number, laneCount: number): Layout {
  const [start, lanesY, footerY] = [0.045, 76, 222];
  const unit = (0.99 - start) / lineCount;
  const gap = Math.min(0.04, unit * 0.07);
  const pitch = (footerY - lanesY) / laneCount;
  const cellWidth = Math.min(0.09, unit * 0.8);
  const getX = (position: number) => start + position * unit;
  return {
    id: 'across',
    height: 262,
    footerY,
    getLine: (i) => toBox(getX(i) + gap, 8, unit - 2 * gap, 52),
    getFrame: (from, to) => toBox(getX(from) + gap / 2, 2, (to - from + 1) * unit - gap, 64),
    getCut: (i) => ({ x1: toPercent(getX(i)), y1: 4, x2: toPercent(getX(i)), y2: lanesY }),
    getCell: (i, lane) =>
      toBox(getX(i) - cellWidth / 2, lanesY + lane * pitch, cellWidth, pitch - 8),
    getTrack: (i, lane) =>
      toBox(getX(i) + gap, lanesY + (lane + 0.5) * pitch - 9, unit - 2 * gap, 10),
  };
}

/** Lays the lines out downwards, with the lanes to their right. */
export function layOutDown(lineCount: number, laneCount: number): Layout {
  const [top, footerY, linesWidth, lanesX] = [32, 290, 0.5, 0.53];
  const pitch = (footerY - top - 2) / (lineCount + 0.75);
  const lineHeight = Math.min(44, pitch - 8);
  const cellHeight = Math.min(50, pitch - 3);
  const unit = (1 - lanesX) / laneCount;
  const getY = (position: number) => top + cellHeight / 2 + position * pitch;
  const getLineY = (i: number) => getY(i + 0.5) - lineHeight / 2;
  return {
    id: 'down',
    height: 330,
    footerY,
    getLine: (i) => toBox(0.012, getLineY(i), linesWidth - 0.024, lineHeight),
    getFrame: (from, to) =>
      toBox(0, getLineY(from) - 3, linesWidth, (to - from) * pitch + lineHeight + 6),
    getCut: (i) => ({ x1: '0%', y1: getY(i), x2: toPercent(lanesX), y2: getY(i) }),
    getCell: (i, lane) =>
      toBox(lanesX + lane * unit + 0.006, getY(i) - cellHeight / 2, unit - 0.012, cellHeight),
    getTrack: (i, lane) =>
      toBox(lanesX + (lane + 0.5) * unit - 0.014, getLineY(i), 0.028, lineHeight),
  };
}

/** Splits a text into two lines of similar length; the second is empty for a single word. */
export function splitInTwo(text: string): readonly [string, string] {
  const spaces = [...text.matchAll(/ /g)].map(({ index }) => index);
  const [at] = spaces.sort((a, b) => Math.abs(a - text.length / 2) - Math.abs(b - text.length / 2));
  return at === undefined ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}

/** Returns the inline style that places an overlay button on a box. */
export const placeOn = ({ x, y, width, height }: Box): string =>
  `left:${x};top:${y}px;width:${width};height:${height}px`;
