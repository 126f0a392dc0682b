import type { Paint } from '../paints.ts';

export type { Paint };

export type Layout = 'wide' | 'narrow';
export type Position = readonly [x: number, y: number];
export type Size = readonly [width: number, height: number];

/** Width of a sketch in its own units, which stretch to the picture. Heights are in CSS pixels. */
export const SKETCH_WIDTH: Readonly<Record<Layout, number>> = { wide: 700, narrow: 350 };

interface Style {
  readonly paint?: Paint;
  readonly isBold?: boolean;
  readonly isDashed?: boolean;
  /** Shared ID of a shape that moves. */
  readonly id?: string | undefined;
  /** ID of the shape from which this one enters. */
  readonly from?: string | undefined;
  /** Path on which the shape moves to this position. Default: a straight line. */
  readonly route?: 'arc' | undefined;
}
type LabelStyle = Style & {
  readonly anchor?: 'start' | 'middle' | 'end';
  readonly isMono?: boolean;
};
type CardStyle = Style & {
  readonly isRound?: boolean;
  readonly isMono?: boolean;
  readonly isStruck?: boolean;
};

type Sign = 'equal' | 'unequal' | 'cross' | 'lock';

export type Shape = Readonly<
  | (LabelStyle & { kind: 'label'; at: Position; text: string })
  | (CardStyle & { kind: 'card'; at: Position; size: Size; lines: readonly string[] })
  | (Style & { kind: 'box' | 'loop'; at: Position; size: Size })
  | (Style & { kind: 'line' | 'arrow'; at: Position; to: Position })
  | (Style & { kind: 'curve' | 'shade'; path: string })
  | (Style & { kind: 'machine'; at: Position; name: string })
  | (Style & { kind: 'badge'; at: Position; sign: Sign })
>;

/** Part of a sketch that takes an action when it is pressed. `at` is its centre. */
export interface Target<Action> {
  readonly at: Position;
  readonly size: Size;
  readonly action: Action;
}

/** Part of a sketch that is dragged to change a whole number. `at` is its centre. */
export interface Handle {
  readonly name: string;
  readonly at: Position;
  readonly size: Size;
  readonly value: number;
  readonly min: number;
  readonly max: number;
  readonly axis: 'x' | 'y';
  /** Signed distance along the axis that adds 1 to the value. */
  readonly pitch: number;
}

/** Text whose middle is at the given height. */
export const label = (at: Position, text: string, style?: LabelStyle): Shape => ({
  kind: 'label',
  at,
  text,
  ...style,
});

/** Rectangle with lines of text, positioned by its centre. */
export const card = (
  at: Position,
  size: Size,
  lines: readonly string[],
  style?: CardStyle,
): Shape => ({ kind: 'card', at, size, lines, ...style });

/** Filled rectangle, positioned by its upper left corner. */
export const box = (at: Position, size: Size, style?: Style): Shape => ({
  kind: 'box',
  at,
  size,
  ...style,
});

/** Rounded outline around other shapes, positioned by its upper left corner. */
export const loop = (at: Position, size: Size, style?: Style): Shape => ({
  kind: 'loop',
  at,
  size,
  ...style,
});

export const line = (at: Position, to: Position, style?: Style): Shape => ({
  kind: 'line',
  at,
  to,
  ...style,
});

export const arrow = (at: Position, to: Position, style?: Style): Shape => ({
  kind: 'arrow',
  at,
  to,
  ...style,
});

export const curve = (path: string, style?: Style): Shape => ({ kind: 'curve', path, ...style });

/** Translucent area inside a path. */
export const shade = (path: string, style?: Style): Shape => ({ kind: 'shade', path, ...style });

/** Machine with a letter, or only its head if the name is empty. */
export const machine = (at: Position, name: string, style?: Style): Shape => ({
  kind: 'machine',
  at,
  name,
  ...style,
});

export const badge = (at: Position, sign: Sign, style?: Style): Shape => ({
  kind: 'badge',
  at,
  sign,
  paint: sign === 'equal' ? 'good' : 'bad',
  ...style,
});
