import { type ControlPlace, FITTED_WIDTH, type Layout } from '#drawing/fitted.ts';

export interface StoreLayout {
  readonly isNarrow: boolean;
  readonly size: readonly [width: number, height: number];
  /** Left end of the bars, and their length for each MB/s and each MB. */
  readonly bars: { readonly x: number; readonly perRate: number; readonly perSize: number };
  /** Vertical centres of the three bars. */
  readonly serviceY: number;
  readonly diskY: number;
  readonly heldY: number;
  /** Range of x over which the keys are spread. */
  readonly keys: readonly [left: number, right: number];
  readonly memoryY: number;
  /** Bottom edge and greatest height of L0, L1 and L2. */
  readonly levels: readonly (readonly [bottom: number, height: number])[];
  /** Distance between two rows of dots, and a dot's outer diameter. */
  readonly row: number;
  readonly dot: number;
  /** Two neighbouring keys in so many have dots, of which the deletes hit one. */
  readonly sampling: number;
  readonly button: ControlPlace;
}

export const LAYOUTS: Readonly<Record<Layout, StoreLayout>> = {
  wide: {
    isNarrow: false,
    size: [FITTED_WIDTH.wide, 408],
    bars: { x: 158, perRate: 5.7, perSize: 2.7 },
    serviceY: 22,
    diskY: 70,
    heldY: 386,
    keys: [98, 734],
    memoryY: 111,
    levels: [
      [222, 98],
      [266, 38],
      [356, 82],
    ],
    row: 10.25,
    dot: 9.5,
    sampling: 4,
    button: [556, 386, 186],
  },
  narrow: {
    isNarrow: true,
    size: [FITTED_WIDTH.narrow, 424],
    bars: { x: 2, perRate: 3.6, perSize: 1.65 },
    serviceY: 24,
    diskY: 84,
    heldY: 408,
    keys: [46, 361],
    memoryY: 115,
    levels: [
      [244, 114],
      [288, 37],
      [366, 69],
    ],
    row: 11.5,
    dot: 11.5,
    sampling: 8,
    button: [250, 399, 114],
  },
};

/** Diameter of the slider's thumb, whose left edge is at the end of the service's bar. */
export const THUMB = 40;
