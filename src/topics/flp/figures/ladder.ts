import { type Analysis, findEdge } from '../engine/analysis.ts';
import { locateInGraph } from '../engine/exact-configuration.ts';
import type { FlpFrame } from './scheduler-view.ts';

/**
 * Neighbourhood of a run, drawn as a ladder: the run leads down, and a column per pending event
 * holds that event's result at each row. Steps of different processes commute, so a column is
 * parallel to the run until its event is taken.
 */
export interface Ladder {
  /** Visible configurations of the run. */
  readonly rows: readonly LadderRow[];
  readonly columns: readonly LadderColumn[];
  /** Number of events in the current row for which no column was free. */
  readonly omittedCount: number;
}

export interface LadderRow {
  readonly node: number;
  /** Rounds by which the run is ahead of the graph node. */
  readonly rounds: number;
  readonly firstFrame: number;
  readonly lastFrame: number;
}

export interface LadderColumn {
  readonly event: number;
  /** Column position, from 1 outwards from the run; negative on the left. */
  readonly slot: number;
  /** Results of the event, one per row at which it is applicable. */
  readonly cells: readonly LadderCell[];
}

export interface LadderCell {
  /** Row at which the event is applied; the resulting `node` is drawn one row lower. */
  readonly row: number;
  readonly node: number;
  /** Whether the run’s own step leads here from the cell above. */
  readonly isLinkedAbove: boolean;
  /** Whether the run’s own step leads from here into the run. */
  readonly joinsRun: boolean;
}

export interface LadderSize {
  /** Columns on each side. */
  readonly left: number;
  readonly right: number;
  /** Rows before and after the one that is shown. */
  readonly before: number;
  readonly after: number;
}

interface EventSpan {
  readonly event: number;
  readonly cells: readonly LadderCell[];
  readonly endRow: number;
}

export function buildLadder(
  frames: readonly FlpFrame[],
  index: number,
  analysis: Analysis,
  size: LadderSize,
): Ladder {
  const path = listRunRows(frames, index, analysis);
  const at = path.findLastIndex((row) => row.firstFrame <= index);
  const first = Math.max(0, Math.min(at - size.before, path.length - 1 - size.before - size.after));
  const rows = path.slice(first, at + size.after + 1);
  const spans = listEventSpans(rows, path[first + rows.length] ?? null, analysis);
  const currentRow = at - first;
  const { columns, omittedCount } = assignSlots(spans, currentRow, size, analysis);
  return { rows, columns, omittedCount };
}

/**
 * Lists a branch's configurations without no-op steps, limited to the stretch around the frame that
 * lies inside the graph.
 */
function listRunRows(
  frames: readonly FlpFrame[],
  index: number,
  analysis: Analysis,
): readonly LadderRow[] {
  const rows: { node: number; rounds: number; firstFrame: number; lastFrame: number }[] = [];
  for (const frame of frames) {
    const { node, rounds } = locateInGraph(analysis.graph, frame.state);
    const last = rows.at(-1);
    if (node < 0 && frame.index > index) break;
    if (node < 0) rows.length = 0;
    else if (last?.node === node && last.rounds === rounds) last.lastFrame = frame.index;
    else rows.push({ node, rounds, firstFrame: frame.index, lastFrame: frame.index });
  }
  return rows;
}

function listEventSpans(
  rows: readonly LadderRow[],
  nextRow: LadderRow | null,
  { graph }: Analysis,
): readonly EventSpan[] {
  const open = new Map<number, LadderCell[]>();
  const spans: EventSpan[] = [];
  rows.forEach(({ node }, row) => {
    for (const [event, cells] of open) {
      if (findEdge(graph, node, event) >= 0) continue;
      spans.push({ event, cells, endRow: row });
      open.delete(event);
    }
    const next = rows[row + 1]?.node ?? nextRow?.node ?? -1;
    for (let edge = graph.firstEdge[node]!; edge < graph.firstEdge[node + 1]!; edge += 1) {
      const [event, target] = [graph.events[edge]!, graph.targets[edge]!];
      if (target === next) {
        const cells = open.get(event);
        if (cells) spans.push({ event, cells: joinLastCell(cells), endRow: row });
        open.delete(event);
        continue;
      }
      const cells = open.get(event) ?? [];
      const above = cells.at(-1);
      const isLinkedAbove = above !== undefined && hasEdge(graph, above.node, target);
      open.set(event, [...cells, { row, node: target, isLinkedAbove, joinsRun: false }]);
    }
  });
  for (const [event, cells] of open) spans.push({ event, cells, endRow: rows.length });
  return spans;
}

const joinLastCell = (cells: readonly LadderCell[]): readonly LadderCell[] =>
  cells.map((cell, i) => (i === cells.length - 1 ? { ...cell, joinsRun: true } : cell));

function hasEdge(graph: Analysis['graph'], from: number, to: number): boolean {
  for (let edge = graph.firstEdge[from]!; edge < graph.firstEdge[from + 1]!; edge += 1) {
    if (graph.targets[edge] === to) return true;
  }
  return false;
}

/**
 * Assigns columns from the run outwards: events applicable in the current row first, then by
 * earliest end.
 */
function assignSlots(
  spans: readonly EventSpan[],
  currentRow: number,
  size: LadderSize,
  { graph }: Analysis,
): { columns: readonly LadderColumn[]; omittedCount: number } {
  const isInCurrentRow = (span: EventSpan) => span.cells.some((cell) => cell.row === currentRow);
  const order = spans.toSorted(
    (a, b) =>
      Number(isInCurrentRow(b)) - Number(isInCurrentRow(a)) ||
      a.endRow - b.endRow ||
      a.event - b.event,
  );
  const spansBySlot = new Map<number, EventSpan[]>();
  const columns: LadderColumn[] = [];
  let omittedCount = 0;
  for (const span of order) {
    const prefersLeft = graph.system.getProcess(span.event) === 0;
    const free = listSlots(prefersLeft, size).find((slot) =>
      (spansBySlot.get(slot) ?? []).every((other) => !overlap(other, span)),
    );
    if (free === undefined) {
      if (isInCurrentRow(span)) omittedCount += 1;
      continue;
    }
    spansBySlot.set(free, [...(spansBySlot.get(free) ?? []), span]);
    columns.push({ event: span.event, slot: free, cells: span.cells });
  }
  return { columns, omittedCount };
}

function listSlots(prefersLeft: boolean, { left, right }: LadderSize): readonly number[] {
  const lefts = Array.from({ length: left }, (_, i) => -1 - i);
  const rights = Array.from({ length: right }, (_, i) => i + 1);
  return prefersLeft ? [...lefts, ...rights] : [...rights, ...lefts];
}

/** Whether two spans collide, allowing one row between them for a column's label. */
function overlap(a: EventSpan, b: EventSpan): boolean {
  const [aFrom, aTo] = [a.cells[0]!.row, a.cells.at(-1)!.row + 1];
  const [bFrom, bTo] = [b.cells[0]!.row, b.cells.at(-1)!.row + 1];
  return aFrom <= bTo + 1 && bFrom <= aTo + 1;
}
