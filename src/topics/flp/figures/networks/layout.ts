import { FITTED_WIDTH, type Layout } from '#drawing/fitted.ts';
import { KEPT_ROUNDS, MAX_DIAGONAL_MS, NETWORK_COUNT } from '../../engine/networks/engine.ts';
import { JITTER_MS } from '../../engine/networks/network.ts';

export interface NetworksLayout {
  readonly isNarrow: boolean;
  readonly size: readonly [width: number, height: number];
  /** Centre of p0, distance to its neighbours, and width of a machine. */
  readonly square: Readonly<Record<'x' | 'y' | 'side' | 'machine', number>>;
  /** The axis of delays, with the top edges and the height of its two bars. */
  readonly axis: Readonly<Record<'x' | 'width' | 'sidesY' | 'diagonalsY' | 'bar', number>>;
  /** Indices of the networks that have a column. */
  readonly networks: readonly number[];
  /** Left edge and width of the column of the article's schedule. */
  readonly ours: readonly [x: number, width: number];
  /** Top edge of round 1, and the height of a round. */
  readonly top: number;
  readonly row: number;
}

export const LAYOUTS: Readonly<Record<Layout, NetworksLayout>> = {
  wide: {
    isNarrow: false,
    size: [FITTED_WIDTH.wide, 414],
    square: { x: 52, y: 17, side: 60, machine: 21 },
    axis: { x: 160, width: 582, sidesY: 1, diagonalsY: 53, bar: 32 },
    networks: Array.from({ length: NETWORK_COUNT }, (_, i) => i),
    ours: [69, 50],
    top: 133,
    row: 21,
  },
  narrow: {
    isNarrow: true,
    size: [FITTED_WIDTH.narrow, 454],
    square: { x: 13, y: 18, side: 62, machine: 20 },
    axis: { x: 102, width: 262, sidesY: 0, diagonalsY: 49, bar: 30 },
    // These include the slowest network at each setting, which the caption speaks of.
    networks: [0, 1, 2, 3, 4, 5, 6, 13, 15, 19],
    ours: [29, 48],
    top: 148,
    row: 23,
  },
};

/** Length of the axis of delays, in ms. */
export const AXIS_MS = JITTER_MS + MAX_DIAGONAL_MS;

/** Row of the seats that are not sold in the rounds that the picture has room for. */
export const LAST_ROW = KEPT_ROUNDS + 1;
/** Height of the dots that stand for the omitted rounds. */
export const GAP = 12;

/** Returns the centre of a row, which has a fraction while a seat moves. */
export const getRowY = ({ top, row }: NetworksLayout, index: number): number =>
  top + (index - 0.5) * row + Math.max(0, index - KEPT_ROUNDS) * GAP;

/** Returns the centre of a column. Column 0 is that of the article's schedule. */
export function getColumnX({ size, ours, networks }: NetworksLayout, column: number): number {
  const left = ours[0] + ours[1] + 4;
  const pitch = (size[0] - 6 - left) / networks.length;
  return column === 0 ? ours[0] + ours[1] / 2 : left + (column - 0.5) * pitch;
}
