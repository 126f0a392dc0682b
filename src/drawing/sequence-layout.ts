import { toPercent } from './percent.ts';

/** Position in a picture: a percentage of its width, and CSS pixels from its top. */
export interface Position {
  readonly x: string;
  readonly y: number;
}

/** Maps a lane and a time to a position. A fractional lane lies between two lifelines. */
export type Locate = (lane: number, time: number) => Position;

interface Extent {
  readonly laneCount: number;
  readonly duration: number;
  /** Height of the picture, in CSS pixels. */
  readonly height: number;
}

/** Room for the lanes' names as a fraction of the width, and for phases and notes in CSS pixels. */
const ACROSS = { left: 0.22, top: 64, bottom: 22 };
/** Outer lifelines as fractions of the width, and room for the lanes' names in CSS pixels. */
const DOWN = { left: 0.26, right: 0.9, top: 54, bottom: 2 };

const lerp = (from: number, to: number, share: number): number => from + (to - from) * share;

/** Lays a diagram out with time running to the right. */
export const layOutAcross =
  ({ laneCount, duration, height }: Extent): Locate =>
  (lane, time) => ({
    x: toPercent(lerp(ACROSS.left, 1, time / duration)),
    y: Math.round(lerp(ACROSS.top, height - ACROSS.bottom, lane / (laneCount - 1))),
  });

/** Lays a diagram out with time running downwards. */
export const layOutDown =
  ({ laneCount, duration, height }: Extent): Locate =>
  (lane, time) => ({
    x: toPercent(lerp(DOWN.left, DOWN.right, lane / (laneCount - 1))),
    y: Math.round(lerp(DOWN.top, height - DOWN.bottom, time / duration)),
  });

/** Returns the attributes of a `<line>` between two positions. */
export const connect = (from: Position, to: Position) => ({
  x1: from.x,
  y1: from.y,
  x2: to.x,
  y2: to.y,
});
