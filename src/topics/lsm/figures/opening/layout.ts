import { type Box, cell, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import type { PlaceName } from './story.ts';

/** Heights of the opening's picture, in CSS pixels. */
export const HEIGHT_PX = { wide: 320, narrow: 310 } as const;

/** The first slot keeps the trace of the followed entry, beside a later log of four entries. */
const TAPE_SLOTS = 5;

export interface OpeningLayout {
  /** Left margin, which has the names of the places. */
  readonly names: Box;
  readonly places: Readonly<Record<PlaceName, Box>>;
  /** Slots of the log, from left to right. */
  readonly slots: readonly Box[];
  /** Room for the service, to the right of the log. */
  readonly service: Box;
  /** Strip between the log and the keys, along which the followed entry's trail runs. */
  readonly lane: Box;
  readonly axis: Box;
  /** Rows of L0, from the oldest SSTable at the bottom to the newest. */
  readonly level0Rows: readonly Box[];
  /** Strip between L0 and L1. */
  readonly descent: Box;
  readonly totals: Box;
  readonly getColumn: (key: number) => Box;
  /** Returns the box of an entry in its key's column. */
  readonly getCell: (key: number, row: Box) => Box;
}

export function layOutOpening(canvas: Canvas, keys: readonly number[]): OpeningLayout {
  const height = canvas.pick(36, 34);
  const row = rows(inset(canvas, 1), {
    log: height,
    lane: 16,
    axis: 18,
    memtable: height,
    flush: 8,
    L0: 2 * height + 3,
    descent: 20,
    L1: height,
    gap: 8,
    totals: '1fr',
  });
  const { names, store } = columns(inset(canvas, 1), { names: canvas.pick(92, 66), store: '1fr' });
  const { tape, service } = columns(cell(store, row.log), {
    tape: TAPE_SLOTS * canvas.pick(58, 35),
    service: '1fr',
  });
  const keyColumns = columns(store, keys.length);
  const getColumn = (key: number): Box => keyColumns[keys.indexOf(key)]!;
  return {
    names,
    places: {
      log: tape,
      memtable: cell(store, row.memtable),
      L0: cell(store, row.L0),
      L1: cell(store, row.L1),
    },
    slots: columns(tape, TAPE_SLOTS),
    service,
    lane: row.lane,
    axis: row.axis,
    level0Rows: rows(cell(store, row.L0), 2, 3).toReversed(),
    descent: row.descent,
    totals: row.totals,
    getColumn,
    getCell: (key, lane) => inset(cell(getColumn(key), lane), canvas.pick(14, 4), 3),
  };
}
