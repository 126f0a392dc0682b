/** Position as fractions of the box that the servers' centres span. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

/** Position of a server. `place` decides on which sides its label and its votes are. */
export interface Seat extends Point {
  readonly place: 'top' | 'flank' | 'lower' | 'corner' | 'bottom';
}

export interface Ring {
  /** Width of the box by its height. It is the same at every size, and so are all angles. */
  readonly aspect: number;
  /** Width of the box in an article on a laptop, in CSS pixels. */
  readonly width: number;
  /** Seats in clockwise order. */
  readonly seats: readonly Seat[];
}

const TOP: Seat = { x: 0.5, y: 0, place: 'top' };

/** Rings by number of servers. */
export const RINGS: Readonly<Record<number, Ring>> = {
  3: {
    aspect: 1.92,
    width: 320,
    seats: [TOP, { x: 1, y: 1, place: 'corner' }, { x: 0, y: 1, place: 'corner' }],
  },
  4: {
    aspect: 1.7,
    width: 346,
    seats: [
      TOP,
      { x: 1, y: 0.5, place: 'flank' },
      { x: 0.5, y: 1, place: 'bottom' },
      { x: 0, y: 0.5, place: 'flank' },
    ],
  },
  5: {
    aspect: 1.38,
    width: 346,
    seats: [
      TOP,
      { x: 1, y: 0.39, place: 'flank' },
      { x: 0.8, y: 1, place: 'lower' },
      { x: 0.2, y: 1, place: 'lower' },
      { x: 0, y: 0.39, place: 'flank' },
    ],
  },
};

export type Segment = readonly [start: Point, end: Point];

export const getPointOn = ([start, end]: Segment, fraction: number): Point => ({
  x: start.x + (end.x - start.x) * fraction,
  y: start.y + (end.y - start.y) * fraction,
});

export const toPercent = (fraction: number): string => `${Math.round(fraction * 1000) / 10}%`;

/** Returns the attributes of an SVG line. */
export const toLine = ([start, end]: Segment): Record<'x1' | 'y1' | 'x2' | 'y2', string> => ({
  x1: toPercent(start.x),
  y1: toPercent(start.y),
  x2: toPercent(end.x),
  y2: toPercent(end.y),
});

/** Returns the direction of a segment on the screen, in degrees. */
export const getAngle = ({ aspect }: Ring, [start, end]: Segment): number =>
  Math.round((Math.atan2(end.y - start.y, (end.x - start.x) * aspect) * 180) / Math.PI);

/** Part of its length by which a partition's line extends beyond the ring at each end. */
const OVERHANG = 0.14;

/** Returns a line across the ring for each group of neighbours that is partitioned. */
export function listCuts({ seats }: Ring, isPartitioned: readonly boolean[]): readonly Segment[] {
  const count = seats.length;
  const getGapAfter = (server: number): Point =>
    getPointOn([seats[server % count]!, seats[(server + 1) % count]!], 0.5);
  return seats.flatMap((_, before): Segment[] => {
    if (isPartitioned[before] || !isPartitioned[(before + 1) % count]) return [];
    let last = before + 1;
    while (isPartitioned[(last + 1) % count]) last += 1;
    const chord: Segment = [getGapAfter(before), getGapAfter(last)];
    return [[getPointOn(chord, -OVERHANG), getPointOn(chord, 1 + OVERHANG)]];
  });
}

/** Returns the fraction of a link at which it first meets a cut, or `null`. */
export function findCrossing([start, end]: Segment, cuts: readonly Segment[]): number | null {
  const fractions = cuts.flatMap(([a, b]) => {
    const getSide = ({ x, y }: Point): number => (b.x - a.x) * (y - a.y) - (b.y - a.y) * (x - a.x);
    const [before, after] = [getSide(start), getSide(end)];
    return before * after < 0 ? [before / (before - after)] : [];
  });
  return fractions.length > 0 ? Math.min(...fractions) : null;
}
