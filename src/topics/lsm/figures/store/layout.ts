import type { Cell, Group, Row } from './view.ts';

/** Positions in a picture of a store. Horizontal ones are in slots, of which a cell takes one. */

export const CELL_HEIGHT_PX = 32;

export interface PlacedGroup extends Omit<Group, 'labels' | 'cells' | 'capacity'> {
  readonly x: number;
  /** Top of the cells, in CSS pixels. */
  readonly y: number;
  readonly width: number;
  /** Label above the group, on a wide screen and on a phone; empty if there is no room. */
  readonly label: string;
  readonly shortLabel: string;
  /** Cells with their offsets from `x`. */
  readonly cells: readonly { readonly cell: Cell; readonly offset: number }[];
}

export interface PlacedRow extends Omit<Row, 'groups'> {
  /** Top of each line of the row, in CSS pixels. */
  readonly lines: readonly number[];
}

export interface Layout {
  /** Number of slots in a line. */
  readonly slots: number;
  readonly height: number;
  readonly rows: readonly PlacedRow[];
  readonly groups: readonly PlacedGroup[];
  /** Height of the line between memory and disk; `null` if it is not drawn. */
  readonly dividerY: number | null;
  /** Slots of the key that a compaction is at, if keys are aligned in columns. */
  readonly column: { readonly x: number; readonly width: number } | null;
  /** Title of the horizontal axis, if there is one. */
  readonly axisTitle: string | null;
}

/** Layouts of one frame. The picture shows one of them, depending on its width. */
export interface Layouts {
  readonly wide: Layout;
  /** `null` if the wide layout fits a phone too. */
  readonly narrow: Layout | null;
}
