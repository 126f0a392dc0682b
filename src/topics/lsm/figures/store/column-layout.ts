import { cumsum, max, range } from 'd3-array';
import { formatKey } from '../../engine/sim/phrases.ts';
import { mayOverlap } from '../../engine/sim/picks.ts';
import type { SimFrame } from '../sim-view.ts';
import { CELL_HEIGHT_PX, type Layout, type Layouts, type PlacedGroup } from './layout.ts';
import { type Group, getStoreView, listUsedRows, type Row } from './view.ts';

/**
 * Layout in which each key has a column, so that its versions lie above each other, newest first.
 * Each sorted run is a row. A narrow picture shows a window of keys.
 */

const WINDOW_KEYS = 8;
const ROW_STEP_PX = CELL_HEIGHT_PX + 6;
const TOP_PX = 20;
/** Distance of the output row from the levels. */
const OUTPUT_GAP_PX = 6;

/** Turns a row of overlapping groups into `count` rows with one group each, the oldest last. */
function splitRow(row: Row, count: number): readonly Row[] {
  return range(count).map((i) => {
    const group = row.groups[i - count + row.groups.length];
    const note = group ? `SSTable ${group.id.replace(/\D/g, '')}` : '';
    return { ...row, id: `${row.id}-${i}`, note, shortNote: '', groups: group ? [group] : [] };
  });
}

/** Joins both memtables into one sorted run. */
function joinMemtables(row: Row): Row {
  const cells = row.groups.flatMap((group) => group.cells);
  cells.sort((a, b) => a.key - b.key || b.seq - a.seq);
  return { ...row, note: '', shortNote: '', groups: [{ ...row.groups[0]!, cells }] };
}

/** Returns a function that lays out any frame of a run, with the same rows and columns in each. */
export function createColumnLayout(frames: readonly SimFrame[]): (frame: SimFrame) => Layouts {
  const { config } = frames[0]!.state;
  const runCounts = range(listUsedRows(frames).levels).map((level) =>
    max(frames, ({ state }) => state.version.levels[level]!.length),
  );
  const listRows = (frame: SimFrame): readonly Row[] => {
    const { memtable, levels, output } = getStoreView(frame);
    const runs = runCounts.flatMap((count, level) =>
      mayOverlap(config, level) ? splitRow(levels[level]!, count!) : [levels[level]!],
    );
    return [joinMemtables(memtable), ...runs, output];
  };
  /** Slots by key: the most versions that one row ever has. */
  const widths = range(config.keys).map(() => 0);
  for (const { groups } of frames.flatMap(listRows)) {
    const counts = widths.map(() => 0);
    for (const { key } of groups.flatMap(({ cells }) => cells))
      widths[key] = Math.max(widths[key]!, ++counts[key]!);
  }
  const starts = [0, ...cumsum(widths)];
  const lastWindow = Math.max(0, config.keys - WINDOW_KEYS);
  const getWindow = (key: number): readonly [number, number] => {
    const first = Math.min(lastWindow, key - (key % WINDOW_KEYS));
    return [first, Math.min(config.keys, first + WINDOW_KEYS)];
  };
  const windowSlots = max(range(config.keys).map(getWindow), ([a, b]) => starts[b]! - starts[a]!)!;

  const place = (
    frame: SimFrame,
    [first, end]: readonly [number, number],
    slots: number,
  ): Layout => {
    const rows = listRows(frame);
    const getY = (i: number): number =>
      TOP_PX + i * ROW_STEP_PX + (i === rows.length - 1 ? OUTPUT_GAP_PX : 0);
    const [left, right] = [starts[first]!, starts[end]!];
    const { currentKey: key } = getStoreView(frame);
    const keys = `${formatKey(config, first)} to ${formatKey(config, end - 1)}`;
    return {
      slots,
      height: getY(rows.length),
      rows: rows.map(({ groups: _, ...row }, i) => ({ ...row, hint: '', lines: [getY(i)] })),
      groups: rows.flatMap(({ groups }, i) => placeRun(groups, starts, left, right, getY(i))),
      dividerY: null,
      column: key === null ? null : { x: starts[key]! - left, width: widths[key]! },
      axisTitle: `Keys ${keys}, newer versions on top`,
    };
  };
  return (frame) => ({
    wide: place(frame, [0, config.keys], starts.at(-1)!),
    narrow: place(frame, getWindow(getStoreView(frame).currentKey ?? 0), windowSlots),
  });
}

/** Places the groups of a sorted run, cut to the slots from `left` to `right`. */
function placeRun(
  groups: readonly Group[],
  starts: readonly number[],
  left: number,
  right: number,
  y: number,
): readonly PlacedGroup[] {
  let slot = -1;
  return groups.flatMap(({ labels: _, capacity: __, cells, ...group }) => {
    const slots = cells.map(({ key }) => {
      slot = Math.max(slot + 1, starts[key]!);
      return slot;
    });
    const [from, to] =
      group.id === 'memtable'
        ? [left, right]
        : [Math.max(left, slots[0]!), Math.min(right, slots.at(-1)! + 1)];
    if (from >= to) return [];
    const placed = cells.map((cell, i) => ({ cell, offset: slots[i]! - from }));
    const visible = placed.filter(({ offset }) => offset >= 0 && offset < to - from);
    const box = { x: from - left, y, width: to - from };
    return [{ ...group, ...box, label: '', shortLabel: '', cells: visible }];
  });
}
