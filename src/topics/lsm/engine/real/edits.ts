import type { StoreImplementation } from '../tree/options.ts';
import type { CompactionHistory } from './compaction-history.ts';
import { decodeEditAt, type Manifest } from './manifest.ts';
import type { VersionEdit } from './version-edit.ts';

/** Decoded edits, or a MANIFEST from which they are decoded on demand. */
export type EditSource = readonly VersionEdit[] | Manifest;

export function countEdits(edits: EditSource): number {
  return 'count' in edits ? edits.count : edits.length;
}

/** Throws `RangeError` if there is no such edit. */
export function getEdit(edits: EditSource, index: number): VersionEdit {
  if ('count' in edits) return decodeEditAt(edits, index);
  const edit = edits[index];
  if (edit === undefined) throw new RangeError(`there is no edit ${index}`);
  return edit;
}

/** Drops the changes to any column family but the default one, since each is a tree of its own. */
export function restrictToDefaultFamily(edit: VersionEdit): VersionEdit {
  return edit.columnFamily ? { ...edit, pointers: [], deleted: [], added: [] } : edit;
}

export type EditKind =
  /** Full state of the tree, with which every MANIFEST begins. */
  | 'snapshot'
  /** Edit written when the store was opened: new log numbers, and tables recovered from the log. */
  | 'opening'
  | 'flush'
  | 'compaction'
  /** Trivial move: one file changes level without being rewritten. */
  | 'move'
  /** Any other edit: log numbers alone, or a repair. */
  | 'other';

/** Infers the operation that produced an edit. `index` counts from 0. */
export function classifyEdit(
  edit: VersionEdit,
  index: number,
  history: CompactionHistory,
  implementation: StoreImplementation = 'LevelDB',
): EditKind {
  // RocksDB writes the comparator first, and then the files.
  if (index === 0 || (index === 1 && implementation === 'RocksDB')) return 'snapshot';
  if (edit.columnFamily) return 'other';
  if (edit.deleted.length > 0) return classifyDeletion(edit, implementation);
  const first = edit.added[0];
  // LogAndApply writes the snapshot and the opening's own edit one after the other.
  if (index === 1 || edit.added.length > 1 || edit.comparator !== undefined) return 'opening';
  if (first === undefined) return 'other';
  return history.recoveredTables[first.file.number] ? 'opening' : 'flush';
}

function classifyDeletion(edit: VersionEdit, implementation: StoreImplementation): EditKind {
  const level = getInputLevel(edit);
  // RocksDB may skip levels that are empty, and merge level 0 into itself.
  const inPlace =
    implementation === 'RocksDB' ||
    (edit.deleted.every((each) => each.level === level || each.level === level + 1) &&
      edit.added.every((each) => each.level === level + 1));
  if (!inPlace) return 'other';
  const moved =
    edit.deleted.length === 1 &&
    edit.added.length === 1 &&
    edit.deleted[0]!.number === edit.added[0]!.file.number;
  return moved ? 'move' : 'compaction';
}

/** The level whose files a compaction pushes down. */
function getInputLevel(edit: VersionEdit): number {
  const pointer = edit.pointers.length === 1 ? edit.pointers[0] : undefined;
  return pointer?.level ?? Math.min(...edit.deleted.map(({ level }) => level));
}

/** Inputs of a real compaction, as its version edit records them. */
export interface CompactionInputs {
  readonly level: number;
  /** Output level. */
  readonly into: number;
  /** File numbers at `level`, and at the levels below it. */
  readonly files: readonly [readonly number[], readonly number[]];
}

export function getCompactionInputs(edit: VersionEdit): CompactionInputs {
  const level = getInputLevel(edit);
  const at = (upper: boolean) =>
    edit.deleted.filter((file) => (file.level === level) === upper).map(({ number }) => number);
  return { level, into: edit.added[0]?.level ?? level + 1, files: [at(true), at(false)] };
}
