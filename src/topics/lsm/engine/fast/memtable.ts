import { type ArenaUsage, createArena, growArena } from '../sim/arena.ts';
import {
  addToLayout,
  EMPTY_LAYOUT,
  getFinishedBytes,
  type LayoutRules,
  type MutableLayout,
} from '../sim/layout.ts';
import {
  type ColumnBuffer,
  createColumnBuffer,
  ensureCapacity,
  packValue,
  sortColumns,
} from './columns.ts';
import type { Columns } from './types.ts';

/** Entries in the order written; they are sorted when they are flushed. */
export interface FastMemTable {
  entries: ColumnBuffer;
  count: number;
  /** Memory use, as the configuration counts it. */
  bytes: number;
  readonly arena: ArenaUsage | null;
  /** Newest packed value of each key, for gets; `null` if the workload has none. */
  readonly newestByKey: Map<number, number> | null;
}

const INITIAL_CAPACITY = 256;

export function createMemTable(rules: LayoutRules, hasReads: boolean): FastMemTable {
  const arena = rules.sizing === 'leveldb' ? createArena() : null;
  return {
    entries: createColumnBuffer(INITIAL_CAPACITY),
    count: 0,
    bytes: arena?.bytes ?? 0,
    arena,
    newestByKey: hasReads ? new Map() : null,
  };
}

export function insertEntry(
  memtable: FastMemTable,
  rules: LayoutRules,
  key: number,
  seq: number,
  isPut: boolean,
  valueBytes: number,
): void {
  const at = memtable.count++;
  if (at >= memtable.entries.keys.length)
    memtable.entries = ensureCapacity(memtable.entries, at + 1);
  const { entries, arena, newestByKey } = memtable;
  const packed = packValue(valueBytes, isPut);
  entries.keys[at] = key;
  entries.seqs[at] = seq;
  entries.values[at] = packed;
  newestByKey?.set(key, packed);
  if (arena === null) {
    memtable.bytes += rules.keyBytes + valueBytes;
    return;
  }
  growArena(arena, rules, valueBytes);
  memtable.bytes = arena.bytes;
}

/** Returns all entries of the memtable in table order, and the size of the resulting file. */
export function toTable(
  memtable: FastMemTable,
  rules: LayoutRules,
): { columns: Columns; bytes: number } {
  const columns = sortColumns(memtable.entries, memtable.count);
  const layout: MutableLayout = { ...EMPTY_LAYOUT };
  for (let i = 0; i < memtable.count; i++) {
    const value = columns.values[i]!;
    const type = value % 2 === 1 ? 'put' : 'delete';
    addToLayout(layout, rules, columns.keys[i]!, columns.seqs[i]!, type, value >>> 1);
  }
  return { columns, bytes: getFinishedBytes(layout, rules) };
}
