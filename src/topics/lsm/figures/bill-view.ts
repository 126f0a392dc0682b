import type { EntryWrite, TableRange, TraceStep } from '../engine/write-costs/trace.ts';

/** Height of the picture, and the band between the headings and the totals, in CSS pixels. */
export const HEIGHT = 336;
export const BODY = { top: 38, bottom: 288 } as const;
/** The memtable and levels 0 to 3 share the body. */
export const LANE_STEP = (BODY.bottom - BODY.top) / 5;
/** Right edge of the tree and left edge of the receipt, as fractions of the width. */
export const TREE_WIDTH = 0.54;
export const RECEIPT_LEFT = 0.57;

/** Offset of a lane's files below its name, and their height. */
export const FILES = { offset: 19, height: 24 } as const;
/** Number of files above which a level is drawn as one band, since each would be under a pixel. */
const MAX_DRAWN_FILES = 120;
/** Rows into which level 0 is divided, unless it has more files. */
const LEVEL_0_ROWS = 4;

/** Returns the top of a level's lane; level -1 is the memtable. */
export const getLaneTop = (level: number): number => BODY.top + (level + 1) * LANE_STEP;

export interface FileBlock {
  readonly name: string;
  readonly tone: 'calm' | 'fresh';
  /** Range of keys, `to` exclusive; `y` and `height` are in pixels. */
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly height: number;
}

export const getKeyRange = (tables: readonly TableRange[]): Pick<TableRange, 'from' | 'to'> => ({
  from: Math.min(...tables.map(({ from }) => from)),
  to: Math.max(...tables.map(({ to }) => to)),
});

/** Lays out the files of a level; those that the step has written are `fresh`. */
export function layOutLevel({ levels, tableWrite }: TraceStep, level: number): FileBlock[] {
  const tables = levels[level]!;
  const top = getLaneTop(level) + FILES.offset;
  const outputs = tableWrite?.outputLevel === level ? tableWrite.outputs : [];
  const box = { y: top, height: FILES.height };
  if (tables.length > MAX_DRAWN_FILES) {
    const band: FileBlock = {
      name: `level-${level}`,
      tone: 'calm',
      ...getKeyRange(tables),
      ...box,
    };
    if (outputs.length === 0) return [band];
    const name = `outputs-${outputs[0]!.number}`;
    return [band, { name, tone: 'fresh', ...getKeyRange(outputs), ...box }];
  }
  const row = (FILES.height + 4) / Math.max(LEVEL_0_ROWS, tables.length);
  return tables.map(({ number, from, to }, i) => ({
    name: `file-${number}`,
    tone: outputs.some((output) => output.number === number) ? 'fresh' : 'calm',
    from,
    to,
    ...(level === 0 ? { y: top + i * row, height: Math.max(1, row - 3) } : box),
  }));
}

/** Returns the vertical centre of the traced entry; `null` before its put and after its drop. */
export function getEntryY(step: TraceStep): number | null {
  const { holder, entryWrites } = step;
  const level = holder?.level ?? -1;
  const centre = getLaneTop(level) + FILES.offset + FILES.height / 2;
  if (holder === null) return entryWrites.length === 1 ? centre : null;
  const block = layOutLevel(step, level).find(({ name }) => name === `file-${holder.number}`);
  return block ? block.y + block.height / 2 : centre;
}

export interface ReceiptLine {
  /** Index of the line's last write. */
  readonly id: number;
  readonly label: string;
  /** Cause of the write, for wide layouts. */
  readonly note: string;
  readonly kilobytes: number;
  readonly y: number;
  readonly height: number;
}

const LINE_HEIGHT = { min: 16, max: 30 } as const;
const MAX_LINES = Math.floor((BODY.bottom - BODY.top) / LINE_HEIGHT.min);

function describeWrite({ kind, level }: EntryWrite): Pick<ReceiptLine, 'label' | 'note'> {
  switch (kind) {
    case 'log':
      return { label: 'WAL', note: 'for crash recovery' };
    case 'flush':
      return { label: 'flush', note: 'memtable was full' };
    case 'descent':
      return { label: `into L${level}`, note: 'moved down a level' };
    case 'rewrite':
      return { label: `L${level} again`, note: 'other keys merged in' };
  }
}

/** Lays out one line for each write. If they do not fit, the first line sums up the oldest. */
export function layOutReceipt(writes: readonly EntryWrite[]): ReceiptLine[] {
  const first = Math.max(0, writes.length - MAX_LINES);
  const count = writes.length - first;
  const height = Math.min(LINE_HEIGHT.max, (BODY.bottom - BODY.top) / count);
  return writes.slice(first).map((write, i) => ({
    id: first + i,
    ...(first > 0 && i === 0
      ? { label: 'earlier', note: '', kilobytes: first + 1 }
      : { ...describeWrite(write), kilobytes: 1 }),
    y: BODY.top + i * height,
    height,
  }));
}
