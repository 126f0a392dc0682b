import { range, sum } from 'd3-array';
import { formatKey } from '../../engine/sim/phrases.ts';
import { readSettings } from '../../engine/sim/settings.ts';
import type { SimConfig } from '../../engine/sim/types.ts';
import {
  type AxisLabel,
  CELL_SHARE,
  type CellText,
  countWalSlots,
  fitAxisLabel,
  fitCell,
  getValueSlotPx,
  needsFitting,
} from './labels.ts';
import type { Box, Cell, Row } from './rows.ts';
import { type Columns, PHONE_AXIS_PX } from './shape.ts';

/** Positions in the picture of a store. An x is a fraction of the width, and a y is in CSS pixels. */

export interface PlacedCell extends Cell {
  /** Centre of the cell. It is outside 0 to 1 if the layout does not show it. */
  readonly x: number;
  /** Text that was fitted to the cell; absent if its styles choose what fits. */
  readonly text?: CellText;
}

export interface PlacedBox extends Box {
  readonly left: number;
  readonly right: number;
  readonly cells: readonly PlacedCell[];
}

export interface PlacedRow extends Row {
  /** Top of the row's boxes. */
  readonly y: number;
  readonly boxes: readonly PlacedBox[];
  readonly cellWidth: number;
  /** Number of entries at the row's start that are counted instead of drawn. */
  readonly folded: number;
}

export interface PlacedColumn {
  readonly key: number;
  /** Full name of the key. */
  readonly name: string;
  readonly left: number;
  readonly right: number;
  /** Absent for a letter. */
  readonly label?: AxisLabel;
}

/**
 * Part of the axis that a layout shows: all of it, all of it although it is too long to fit, or a
 * window that starts at this slot.
 */
export type Zoom = 'whole' | 'overview' | number;

export interface Layout {
  readonly height: number;
  readonly rows: readonly PlacedRow[];
  /** Height of a box, the top of the first row under the axis, and the bottom of the last. */
  readonly boxHeight: number;
  readonly top: number;
  readonly bottom: number;
  /** Top of the key axis. Only the WAL is above it, since its entries are not in key order. */
  readonly axisY: number;
  /** Width of a slot of the WAL, and the number of slots that its tape has. */
  readonly tape: { readonly unit: number; readonly slots: number };
  /** Width of a slot. */
  readonly unit: number;
  /** Columns of all keys, including those that the layout does not show. */
  readonly columns: readonly PlacedColumn[];
  readonly zoom: Zoom;
  /** Whether the cells are too narrow for their values. */
  readonly isBare: boolean;
}

/** A shorter axis is centred. */
const MIN_SLOTS = 6;
const WAL_SLOTS = { window: 8, whole: 14 } as const;

const AXIS_HEIGHT_PX = 25;
/** Height that a second line of keys adds to the axis. */
export const AXIS_LINE_PX = 15;
/** Height between the WAL and the axis, for the arrow from an entry to its column. */
const TAPE_GAP_PX = 11;
/** Height of the line that has the links to other parts of the axis. */
const WINDOW_NOTE_PX = 18;
const ROW_PITCH_PX = { min: 28, max: 48 } as const;
/** Height to which the rows are fitted by default, in CSS pixels. */
export const USUAL_HEIGHT_PX = 332;

/** Returns the height of a picture, which exceeds `maxHeight` only if its rows would be illegible. */
export function getHeight(rowCount: number, maxHeight: number, { keyNames }: SimConfig): number {
  const { min, max } = ROW_PITCH_PX;
  const fixed = AXIS_HEIGHT_PX + (keyNames ? AXIS_LINE_PX : 0) + TAPE_GAP_PX;
  return Math.max(
    fixed + WINDOW_NOTE_PX + rowCount * min,
    Math.min(maxHeight, fixed + rowCount * max),
  );
}

export const isShown = ({ x }: { readonly x: number }): boolean => x > 0 && x < 1;

interface Frame {
  readonly config: SimConfig;
  readonly columns: Columns;
  readonly walEntries: number;
  readonly height: number;
  /** Further height, which the rows share even if they are high enough. */
  readonly stretchPx?: number;
  readonly zoom: Zoom;
  /** Width of the axis, for a smallest font of 12 px. Default: the least that the layout can have. */
  readonly widthPx?: number | undefined;
}

/** Slots that a layout shows. `widthPx` is `null` if styles alone fit the texts. */
interface Axis {
  readonly first: number;
  readonly shown: number;
  readonly walSlots: number;
  readonly widthPx: number | null;
}

/** Returns the number of slots of the whole axis. */
export const countSlots = ({ slots, windowSlots }: Columns): number =>
  Math.max(slots, Math.min(MIN_SLOTS, windowSlots));

function measureAxis({ config, columns, walEntries, zoom, widthPx }: Frame): Axis {
  const shown = typeof zoom === 'number' ? columns.windowSlots : countSlots(columns);
  const first = typeof zoom === 'number' ? zoom : (columns.slots - shown) / 2;
  if (needsFitting(config)) {
    const width = widthPx ?? Math.max(PHONE_AXIS_PX, zoom === 'whole' ? shown * columns.slotPx : 0);
    return { first, shown, widthPx: width, walSlots: countWalSlots(config, walEntries, width) };
  }
  const isWide = zoom === 'whole' && shown > columns.windowSlots;
  const walSlots = Math.max(walEntries, isWide ? WAL_SLOTS.whole : WAL_SLOTS.window);
  return { first, shown, walSlots, widthPx: null };
}

const isBare = ({ zoom, config }: Frame, { shown, widthPx }: Axis): boolean =>
  zoom === 'overview' && (widthPx ?? 0) < shown * getValueSlotPx(config);

function getCellShare(frame: Frame, axis: Axis): number {
  const [{ zoom, columns }, { shown, widthPx }] = [frame, axis];
  if (isBare(frame, axis)) return 0.66;
  if (widthPx !== null) return CELL_SHARE;
  return zoom === 'whole' && shown <= columns.windowSlots ? 0.8 : 0.88;
}

/** Places a row's cells. A WAL that does not fit gives its first slot to a count of its oldest entries. */
function placeRow(row: Row, y: number, frame: Frame, axis: Axis): PlacedRow {
  const isWal = row.kind === 'wal';
  const unit = 1 / (isWal ? axis.walSlots : axis.shown);
  const cellWidth = unit * (isWal ? CELL_SHARE : getCellShare(frame, axis));
  const excess = isWal ? sum(row.boxes, ({ cells }) => cells.length) - axis.walSlots : 0;
  const folded = excess > 0 ? excess + 1 : 0;
  const first = isWal ? Math.max(0, excess) : axis.first;
  const { widthPx } = axis;
  const hasText = widthPx !== null && (isWal || !isBare(frame, axis));
  let slot = -1;
  const boxes = row.boxes.map((box) => {
    const cells = box.cells.map((cell): PlacedCell => {
      slot = Math.max(slot + 1, isWal ? 0 : frame.columns.starts[cell.entry.key]!);
      return {
        ...cell,
        x: slot < folded ? -1 : (slot + 0.5 - first) * unit,
        ...(hasText && { text: fitCell(frame.config, cell.entry, cellWidth * widthPx, isWal) }),
      };
    });
    return { ...box, cells, left: cells[0]!.x - unit / 2, right: cells.at(-1)!.x + unit / 2 };
  });
  return { ...row, boxes, y, cellWidth, folded };
}

function placeColumns({ config, columns }: Frame, { first, shown, widthPx }: Axis): PlacedColumn[] {
  const { starts } = columns;
  const keys = range(starts.length - 1).filter((key) => starts[key + 1]! > starts[key]!);
  return keys.map((key, index) => {
    const [left, right] = [(starts[key]! - first) / shown, (starts[key + 1]! - first) / shown];
    const place = { key, index, x: (left + right) / 2 };
    const isFitted = widthPx !== null && config.keyNames;
    return {
      key,
      name: formatKey(config, key),
      left,
      right,
      ...(isFitted && { label: fitAxisLabel(config, place, 1 / shown, widthPx) }),
    };
  });
}

export function layOut(rows: readonly Row[], frame: Frame): Layout {
  const { stretchPx = 0, zoom } = frame;
  const height = frame.height + stretchPx;
  const axis = measureAxis(frame);
  const columns = placeColumns(frame, axis);
  const axisHeight = AXIS_HEIGHT_PX + (columns.some(({ label }) => label?.line) ? AXIS_LINE_PX : 0);
  const hasTape = rows[0]!.kind === 'wal';
  const gap = hasTape ? TAPE_GAP_PX : 0;
  const room = height - axisHeight - gap - (zoom === 'whole' ? 0 : WINDOW_NOTE_PX);
  const pitch = Math.floor(
    Math.min(ROW_PITCH_PX.max * rows.length + stretchPx, room) / rows.length,
  );
  const boxHeight = pitch - (pitch >= 42 ? 8 : 5);
  const axisY = hasTape ? pitch + gap : 0;
  const placed = rows.map((row, i) =>
    placeRow(row, row.kind === 'wal' ? 1 : axisHeight + gap + i * pitch, frame, axis),
  );
  const capacity = Math.max(frame.walEntries, readSettings(frame.config).memtableEntries);
  return {
    height,
    rows: placed,
    boxHeight,
    top: axisY + axisHeight,
    bottom: placed.at(-1)!.y + boxHeight,
    axisY,
    tape: { unit: 1 / axis.walSlots, slots: Math.min(capacity, axis.walSlots) },
    unit: 1 / axis.shown,
    columns,
    zoom,
    isBare: isBare(frame, axis),
  };
}
