import { type Box, cell, columns, enclose, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';

const TITLE_PADDING = 8;
const RESULT_MARGIN = 5;

interface VectorLayout {
  readonly title: Box;
  readonly plot: Box;
  /** The plot with the tips of its axes. */
  readonly axes: Box;
  readonly xName: Box;
  readonly yName: Box;
  /** Row of each replica. */
  readonly carts: readonly Box[];
}

interface TimestampLayout {
  readonly panel: Box;
  readonly title: Box;
  /** Each replica's machine, and its slot for each step that has room. */
  readonly lanes: readonly Readonly<{ head: Box; slots: readonly Box[] }>[];
  readonly result: Box;
}

const divide = (canvas: Canvas): Readonly<{ vectors: Box; timestamps: Box }> =>
  canvas.pick(columns, rows)(canvas, {
    vectors: '1fr',
    gap: canvas.pick(13, 4),
    timestamps: canvas.pick(252, 156),
  });

export function layOutVectors(canvas: Canvas): VectorLayout {
  const { pick } = canvas;
  const { vectors } = divide(canvas);
  const row = rows(vectors, {
    title: pick(28, 14),
    yName: pick(18, 20),
    tip: pick(26, 12),
    plot: '1fr',
    ticks: 10,
    xName: 20,
    gap: pick(4, 0),
    carts: pick(96, 90),
  });
  const column = columns(vectors, {
    ticks: pick(26, 24),
    plot: '1fr',
    tip: 23,
    margin: pick(16, 3),
  });
  const plot = cell(column.plot, row.plot);
  const axes = enclose(plot, cell(column.tip, row.tip));
  return {
    title: row.title,
    plot,
    axes,
    xName: cell(axes, row.xName),
    yName: row.yName,
    carts: rows(row.carts, 2),
  };
}

/** Time runs downwards in a wide picture, and to the right on a phone. */
export function layOutTimestamps(canvas: Canvas): TimestampLayout {
  const { pick } = canvas;
  const panel = divide(canvas).timestamps;
  const { title, body, footer } = rows(panel, { title: 26, body: '1fr', gap: 3, footer: 49 });
  const [across, along] = pick([columns, rows], [rows, columns]);
  const [margin, laneGap] = pick([10, 0], [0, 14]);
  const stepCount = pick(10, 5);
  const lanes = across(inset(body, margin, 0), 2, laneGap).map((lane) => {
    const { head, steps } = along(lane, { head: pick(47, 35), steps: '1fr', end: pick(0, 5) });
    return { head, slots: along(steps, stepCount) };
  });
  return {
    panel,
    title: inset(title, TITLE_PADDING, 0),
    lanes,
    result: inset(footer, RESULT_MARGIN),
  };
}
