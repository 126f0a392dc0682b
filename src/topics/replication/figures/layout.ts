import { type Box, cell, columns, inset, rows } from '#drawing/sketch/boxes.ts';
import type { Canvas } from '#drawing/sketch/canvas.ts';
import { NODE_IDS, type NodeId } from '../engine/types.ts';

/** Heights of the picture, in CSS pixels. */
export const HEIGHT = 306;
export const NARROW_HEIGHT = 264;
const MAX_CELL_WIDTH = 180;

export interface NodeBoxes {
  readonly machine: Box;
  /** Role and status: left of the log, or on a phone above it. */
  readonly name: Box;
  readonly log: Box;
  /** Right of the log, or on a phone above all logs. */
  readonly note: Box;
}

export interface Layout {
  readonly canvas: Canvas;
  /** Area of the wires from a primary to its standbys. */
  readonly wires: Box;
  /** The client's row, whose `log` has the receipts. */
  readonly client: NodeBoxes;
  /** Line above the logs, or on a phone below them. */
  readonly heading: Box;
  readonly nodes: Readonly<Record<NodeId, NodeBoxes>>;
  /** Returns the place of a write's column in a log. */
  getCell(log: Box, column: number): Box;
}

/** `count` is the number of writes for which the logs have room. */
export function createLayout(canvas: Canvas, count: number): Layout {
  const { pick, isNarrow } = canvas;
  const row = rows(canvas, { client: pick(60, 48), above: 18, nodes: '1fr', below: pick(0, 18) });
  const logWidth = Math.min(pick(296, 220), count * pick(MAX_CELL_WIDTH, 220));
  const column = columns(canvas, {
    wires: pick(104, 78),
    machine: pick(52, 38),
    gap: pick(20, 14),
    name: pick(104, 0),
    log: logWidth,
    leader: pick(12, 0),
    note: '1fr',
  });
  const place = (area: Box): NodeBoxes => {
    const stack = rows(area, { name: 19, log: '1fr', gap: 2 });
    return {
      machine: cell(column.machine, area),
      name: isNarrow ? cell(column.log, stack.name) : cell(column.name, area),
      log: cell(column.log, isNarrow ? stack.log : inset(area, 0, 5)),
      note: isNarrow ? cell(column.log, row.above) : cell(column.note, area),
    };
  };
  const areas = rows(row.nodes, NODE_IDS.length);
  return {
    canvas,
    wires: cell(column.wires, row.nodes),
    client: { ...place(row.client), log: cell(column.log, row.client) },
    heading: cell(column.log, pick(row.above, row.below)),
    nodes: { A: place(areas[0]!), B: place(areas[1]!), C: place(areas[2]!) },
    getCell: (log, index) => inset(columns(inset(log, 2, 0), count)[index]!, count > 4 ? 1 : 3, 0),
  };
}
