import { max, range, sum } from 'd3-array';
import type { SimFrame } from '../sim-view.ts';
import {
  CELL_HEIGHT_PX,
  type Layout,
  type Layouts,
  type PlacedGroup,
  type PlacedRow,
} from './layout.ts';
import { type Group, getStoreView, listUsedRows, type Row } from './view.ts';

/** Layout in which each level is a row of SSTables side by side, which wraps if it is too long. */

export interface FlowOptions {
  /** Number of levels that are drawn even if the run does not reach them. */
  readonly minLevels: number;
  /** Whether the output row is drawn even if the run has no flush or compaction in progress. */
  readonly hasOutput: boolean;
  /** Keeps the cells of a nearly empty store from growing too wide. */
  readonly minSlots: number;
}

/** Most slots in a line, so that a cell is wide enough for three digits. */
const MAX_SLOTS = { narrow: 14, wide: 25 } as const;
/** Smallest width of a line in CSS pixels: on a phone, and in each layout on a wider screen. */
const LINE_PX = { phone: 306, narrow: 460, wide: 560 } as const;
const LETTER_PX = 6.3;
const GAP_SLOTS = 0.25;
const LABEL_PX = 15;
const LINE_STEP_PX = LABEL_PX + CELL_HEIGHT_PX + 4;
const DIVIDER_PX = 6;

/** Part of a group that lies in one line. */
interface Segment {
  readonly group: Group;
  /** Index of the segment's first cell in its group. */
  readonly first: number;
  readonly line: number;
  readonly x: number;
  readonly width: number;
}

const getWidth = ({ cells, capacity }: Group): number => Math.max(1, cells.length, capacity);

/** Places groups from left to right. Only a group that is longer than a line is split. */
function wrap(groups: readonly Group[], slots: number): readonly Segment[] {
  const segments: Segment[] = [];
  const longest = Math.floor(slots);
  let [line, x] = [0, 0];
  for (const group of groups)
    for (let first = 0; first < getWidth(group); first += longest) {
      const width = Math.min(longest, getWidth(group) - first);
      if (x + width > slots) [line, x] = [line + 1, 0];
      segments.push({ group, first, line, x, width });
      x += width + GAP_SLOTS;
    }
  return segments;
}

/** Returns a function that lays out any frame of a run, with room for the fullest one. */
export function createFlowLayout(
  frames: readonly SimFrame[],
  options: FlowOptions,
): (frame: SimFrame) => Layouts {
  const used = listUsedRows(frames);
  const levelCount = Math.max(used.levels, options.minLevels);
  const listRows = (frame: SimFrame): readonly Row[] => {
    const { memtable, wal, levels, output } = getStoreView(frame);
    const outputs = used.hasOutput || options.hasOutput ? [output] : [];
    return [memtable, wal, ...levels.slice(0, levelCount), ...outputs];
  };
  const run = frames.map(listRows);
  const measure = ({ groups }: Row): number =>
    sum(groups, getWidth) + GAP_SLOTS * (groups.length - 1);
  const needed = Math.max(options.minSlots, max(run, (rows) => max(rows, measure))!);
  const prepare = (kind: keyof typeof MAX_SLOTS): ((frame: SimFrame) => Layout) => {
    const slots = Math.min(needed, MAX_SLOTS[kind]);
    const countLines = (row: Row): number => (wrap(row.groups, slots).at(-1)?.line ?? 0) + 1;
    const lineCounts = run[0]!.map((_, i) => max(run, (rows) => countLines(rows[i]!))!);
    return (frame) => place(listRows(frame), lineCounts, slots, LINE_PX[kind]);
  };
  const narrow = prepare('narrow');
  if (needed <= MAX_SLOTS.narrow) return (frame) => ({ wide: narrow(frame), narrow: null });
  const wide = prepare('wide');
  return (frame) => ({ wide: wide(frame), narrow: narrow(frame) });
}

function place(
  rows: readonly Row[],
  lineCounts: readonly number[],
  slots: number,
  linePx: number,
): Layout {
  const placedRows: PlacedRow[] = [];
  const groups: PlacedGroup[] = [];
  let top = 0;
  for (const [i, { groups: rowGroups, ...row }] of rows.entries()) {
    const lines = range(lineCounts[i]!).map((line) => top + LABEL_PX + line * LINE_STEP_PX);
    placedRows.push({ ...row, hint: rowGroups.length === 0 ? row.hint : '', lines });
    const segments = wrap(rowGroups, slots);
    for (const [j, { group, first, line, x, width }] of segments.entries()) {
      const { labels, cells, capacity: _, ...rest } = group;
      const next = segments[j + 1];
      // The first two rows end with the words “Memory” and “Disk”.
      const room = (next?.line === line ? next.x : slots * (i < 2 ? 0.8 : 1)) - x;
      const chooseLabel = (px: number): string =>
        first > 0
          ? ''
          : (labels.find(({ length }) => length * LETTER_PX <= (room * px) / slots) ?? '');
      groups.push({
        ...rest,
        id: first === 0 ? group.id : `${group.id}+${first}`,
        x,
        y: lines[line]!,
        width,
        label: chooseLabel(linePx),
        shortLabel: chooseLabel(LINE_PX.phone),
        cells: cells.slice(first, first + width).map((cell, offset) => ({ cell, offset })),
      });
    }
    top += lines.length * LINE_STEP_PX + (i === 0 ? DIVIDER_PX : 0);
  }
  const dividerY = lineCounts[0]! * LINE_STEP_PX + DIVIDER_PX / 2;
  return { slots, height: top, rows: placedRows, groups, dividerY, column: null, axisTitle: null };
}
