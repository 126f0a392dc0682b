import { type Box, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';

const MIN_COLUMNS = 12;

/** Returns a slot for each item in each section. On a phone, a section has two rows. */
export function layOutSort(canvas: Canvas, count: number) {
  const { main, stack } = canvas.pick(columns, rows)(
    inset(canvas, 1, 0),
    { main: '1fr', stack: canvas.pick(68, 30) },
    6,
  );
  const row = canvas.pick(
    rows(main, {
      inputTitle: 22,
      input: 54,
      names: 36,
      runsTitle: 20,
      probes: 46,
      runs: 54,
      bands: 86,
      output: 54,
      outputTitle: '1fr',
    }),
    rows(main, {
      inputTitle: 18,
      input: 80,
      names: 26,
      runsTitle: 20,
      probes: 30,
      runs: 100,
      bands: 14,
      outputTitle: 28,
      output: 60,
    }),
  );
  const rowCount = canvas.pick(1, 2);
  const perRow = Math.max(MIN_COLUMNS, Math.ceil(count / rowCount));
  const listSlots = (section: Box, gap: number): readonly Box[] =>
    rows(section, rowCount, gap).flatMap((each) => columns(each, perRow));
  return {
    ...row,
    stack,
    perRow,
    input: listSlots(row.input, 24),
    runs: listSlots(row.runs, 44),
    output: listSlots(row.output, 4),
  };
}
export type SortBoxes = ReturnType<typeof layOutSort>;
