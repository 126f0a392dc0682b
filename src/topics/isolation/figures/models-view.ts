import type { Axiom } from '../engine/formal/models.ts';

/** Position of a model: `x` and `width` in percent, `y` in CSS pixels. */
interface ModelBox {
  readonly x: number;
  readonly width: number;
  readonly y: number;
}

/** Positions by model ID, weaker models lower. PC and PSI are incomparable. */
export const MODEL_BOXES: Readonly<
  Record<string, { readonly wide: ModelBox; readonly narrow: ModelBox }>
> = {
  SER: { wide: { x: 4, width: 38, y: 0 }, narrow: { x: 12, width: 76, y: 0 } },
  SI: { wide: { x: 4, width: 38, y: 54 }, narrow: { x: 12, width: 76, y: 27 } },
  PC: { wide: { x: 0, width: 22, y: 108 }, narrow: { x: 0, width: 49, y: 54 } },
  PSI: { wide: { x: 24, width: 22, y: 108 }, narrow: { x: 51, width: 49, y: 54 } },
  CC: { wide: { x: 4, width: 38, y: 162 }, narrow: { x: 0, width: 49, y: 81 } },
  RA: { wide: { x: 4, width: 38, y: 216 }, narrow: { x: 51, width: 49, y: 81 } },
};

/** Edges of the Hasse diagram, as [stronger, weaker]. */
export const HIERARCHY_EDGES: readonly (readonly [string, string])[] = [
  ['SER', 'SI'],
  ['SI', 'PC'],
  ['SI', 'PSI'],
  ['PC', 'CC'],
  ['PSI', 'CC'],
  ['CC', 'RA'],
];

/** Real isolation levels that implement a model, by model ID. */
export const MATCHING_LEVELS: Readonly<Record<string, string>> = {
  SER: 'serializable in PostgreSQL and MariaDB',
  SI: 'repeatable read in PostgreSQL',
};

/** Titles for the narrow layout. */
export const SHORT_TITLES: Readonly<Record<string, string>> = {
  PC: 'Prefix',
  PSI: 'Parallel snapshot',
  CC: 'Causal',
};

export const AXIOM_DESCRIPTIONS: Readonly<Record<Axiom, string>> = {
  TRANSVIS: 'Who sees you sees what you saw',
  PREFIX: 'Who sees you sees all before you',
  NOCONFLICT: 'Of two writers of a row, one sees the other',
  TOTALVIS: 'Of any two, one sees the other',
};
