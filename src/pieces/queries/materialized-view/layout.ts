import { type Box, cell, columns, enclose, inset, inside, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';

const ROW_HEIGHT = 19;
const PART_PADDING = 3.5;

export function layOutView(canvas: Canvas) {
  const row = rows(inset(canvas, 1), {
    insert: 122,
    view: canvas.pick(0, 106),
    arrows: canvas.pick(43, 25),
    tables: 229,
    footer: '1fr',
  });
  const tableWidth = canvas.pick(216, 170);
  const { source, target, aside } = columns(
    row.tables,
    { source: tableWidth, target: tableWidth, aside: '1fr' },
    canvas.pick(33, 8),
  );
  return {
    insert: row.insert,
    view: canvas.pick(
      cell(enclose(target, aside), row.insert),
      inside(row.view, 'bottom-right', [325, 101]),
    ),
    source,
    target,
    dashboard: canvas.pick(aside, row.footer),
  };
}
export type ViewBoxes = ReturnType<typeof layOutView>;

/** Rows that were inserted together. */
interface Part {
  readonly box: Box;
  readonly lines: readonly Box[];
}

/** Stacks parts with the given numbers of rows below a title. */
export function layOutParts(
  canvas: Canvas,
  area: Box,
  sizes: readonly number[],
  gap = 0,
): { title: Box; parts: readonly Part[] } {
  const { title, body } = rows(inset(area, 7, 0), { title: 27, body: '1fr' });
  const heights = sizes.map((size) => size * ROW_HEIGHT + 2 * PART_PADDING);
  const boxes = rows({ ...body, width: canvas.pick(128, 102) }, heights, gap);
  return {
    title,
    parts: boxes.map((box, i) => ({ box, lines: rows(inset(box, PART_PADDING), sizes[i]!, 1) })),
  };
}
