import type { Wordings } from './grid-view.ts';

/** Widths of a stage at which texts change, in CSS pixels. `FittedText.svelte` has the queries. */
const BREAKPOINTS = [0, 350, 440, 560, 680, 860] as const;
/** Width of a stage on the narrowest phone, and the width under which a stage counts as narrow. */
const MIN_STAGE_PX = 284;
const NARROW_STAGE_PX = 560;
/** Width of the row labels. `BallotGrid.svelte` has the narrow one too. */
const GUTTER_PX = { narrow: 100, wide: 118 } as const;
/** Fraction of a column's width that its cells take. */
const CELL_SHARE = 0.98;

export interface GridOptions {
  readonly rows: number;
  readonly columns: number;
  readonly rowHeight: number;
  readonly headerHeight?: number;
  /** Width that a wide stage reserves left of the row labels, for buttons. */
  readonly buttonsWidth?: number;
}

/** Wording with the range of stage widths at which it is shown; `under` is 0 without a limit. */
export interface FittedWording {
  readonly text: string;
  readonly from: number;
  readonly under: number;
}

/** Geometry of a grid. Vertical lengths are CSS pixels, and horizontal ones percentages. */
export interface GridLayout extends Required<GridOptions> {
  readonly gutter: number;
  /** Bottom edge of the last row. */
  readonly bottom: number;
  readonly cellWidth: string;
  readonly cellHeight: number;
  getTop(member: number): number;
  getMiddle(member: number): number;
  /** Returns the position at a fraction of a column's width. */
  getX(ballot: number, share?: number): string;
  /** Returns the CSS declarations that put an HTML element over a cell. */
  getCellStyle(member: number, ballot: number): string;
  /** Chooses for each width of the stage the longest wording that fits a column. */
  fit(wordings: Wordings, room?: TextRoom): readonly FittedWording[];
}

interface TextRoom {
  /** Mean width of a letter. Default: that of 13 px text. */
  readonly letterPx?: number;
  /** Width in the column that other things take. */
  readonly reservedPx?: number;
  /** Number of texts that share the column's width. */
  readonly parts?: number;
}

export function createGridLayout(options: GridOptions): GridLayout {
  const { rows, columns, rowHeight, headerHeight = 42, buttonsWidth = 0 } = options;
  const gutter = GUTTER_PX.wide + buttonsWidth;
  const cellWidth = `${(100 * CELL_SHARE) / columns}%`;
  const cellHeight = rowHeight - 4;
  const getTop = (member: number) => headerHeight + member * rowHeight;
  const getX = (ballot: number, share = 0) => `${(100 * (ballot + CELL_SHARE * share)) / columns}%`;
  const columnWidths = BREAKPOINTS.map((from) => {
    const labels = from < NARROW_STAGE_PX ? GUTTER_PX.narrow : gutter;
    return (Math.max(from, MIN_STAGE_PX) - labels) / columns;
  });
  return {
    rows,
    columns,
    rowHeight,
    headerHeight,
    buttonsWidth,
    gutter,
    bottom: getTop(rows),
    cellWidth,
    cellHeight,
    getTop,
    getMiddle: (member) => getTop(member) + cellHeight / 2,
    getX,
    getCellStyle: (member, ballot) =>
      `left: ${getX(ballot)}; width: ${cellWidth}; top: ${getTop(member)}px; height: ${cellHeight}px`,
    fit(wordings, { letterPx = 6.2, reservedPx = 4, parts = 1 } = {}) {
      const texts = columnWidths.map(
        (width) =>
          wordings.find((text) => text.length * letterPx <= width / parts - reservedPx) ??
          wordings.at(-1) ??
          '',
      );
      const starts = [...texts.keys()].filter((i) => texts[i] !== texts[i - 1]);
      return starts
        .map((i, n) => ({
          text: texts[i]!,
          from: BREAKPOINTS[i]!,
          under: BREAKPOINTS[starts[n + 1] ?? 0]!,
        }))
        .filter(({ text }) => text !== '');
    },
  };
}
