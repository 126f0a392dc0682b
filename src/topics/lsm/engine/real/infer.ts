import { countEdits, type EditSource, getEdit, restrictToDefaultFamily } from './edits.ts';

/** Target file size of a store, inferred from its tables. */
export interface FileSizeEstimate {
  readonly maxFileBytes: number;
  /** Number of full tables that support the estimate. */
  readonly tables: number;
}

/** Fewer full tables than this could be chance. */
const MIN_FULL_TABLES = 3;
/** A full table passes the target by one block, its index and its filter: under 5 %. */
const MAX_SIZE_RATIO = 1.05;
/** Bounds the sample, so that a large MANIFEST is not decoded in full again. */
const MAX_SAMPLED_EDITS = 20_000;
/** LevelDB allows no smaller target (`SanitizeOptions`). */
const MIN_TARGET_BYTES = 1 << 20;

/**
 * The `max_file_size` that a store's table sizes imply, or `null`. A merge
 * closes a table at the first block that reaches the target, so every table
 * but a merge's last is just above it (db/db_impl.cc, `DoCompactionWork`),
 * unless the grandparents cut it short. The largest group of like sizes is
 * therefore the full tables, with a few others among them by chance: its lower
 * quartile, rounded down, is the target. Very short entries make filters large
 * and the guess a sixteenth too high.
 */
export function inferMaxFileBytes(edits: EditSource): FileSizeEstimate | null {
  const sizes: number[] = [];
  const count = Math.min(countEdits(edits), MAX_SAMPLED_EDITS);
  for (let index = 1; index < count; index++) {
    const edit = restrictToDefaultFamily(getEdit(edits, index));
    if (edit.deleted.length === 0) continue;
    for (const { file } of edit.added.slice(0, -1)) sizes.push(file.bytes);
  }
  sizes.sort((a, b) => a - b);
  const group = findLargestCluster(sizes);
  const typical = sizes[group.from + Math.floor(group.count / 4)];
  if (typical === undefined || group.count < MIN_FULL_TABLES) return null;
  // People choose round sizes: a sixteenth of a power of two is round enough.
  const step = 2 ** (Math.floor(Math.log2(typical)) - 4);
  const maxFileBytes = Math.floor(typical / step) * step;
  return maxFileBytes < MIN_TARGET_BYTES ? null : { maxFileBytes, tables: group.count };
}

/** The longest stretch of sorted sizes that lie within the spread of the first. */
function findLargestCluster(sizes: readonly number[]): { from: number; count: number } {
  let best = { from: 0, count: 0 };
  let from = 0;
  for (let to = 0; to < sizes.length; to++) {
    while (sizes[from]! * MAX_SIZE_RATIO < sizes[to]!) from++;
    if (to - from + 1 > best.count) best = { from, count: to - from + 1 };
  }
  return best;
}
