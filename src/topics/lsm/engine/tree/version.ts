import { compareInternalKeys, compareUserKeys } from './keys.ts';
import type { TreeOptions } from './options.ts';
import type { FileMeta, InternalKey, UserKey, Version } from './types.ts';
import { NUM_LEVELS } from './types.ts';

/** Files leaving and files joining, by level: the part of a version edit that changes the tree. */
export interface FileChanges<F extends FileMeta = FileMeta> {
  readonly deleted: readonly { readonly level: number; readonly number: number }[];
  readonly added: readonly { readonly level: number; readonly file: F }[];
}

export interface KeyRange {
  readonly smallest: InternalKey;
  readonly largest: InternalKey;
}

export function createEmptyVersion<F extends FileMeta>(): Version<F> {
  return { levels: Array.from({ length: NUM_LEVELS }, () => []) };
}

/** Total bytes of some files (db/version_set.cc, `TotalFileSize`). */
export function sumFileBytes(files: readonly FileMeta[]): number {
  let sum = 0;
  for (const file of files) sum += file.bytes;
  return sum;
}

export function getLevelBytes(version: Version, level: number): number {
  return sumFileBytes(version.levels[level] ?? []);
}

/** Target size of a level (db/version_set.cc, `MaxBytesForLevel`); unused for level 0. */
export function maxBytesForLevel(level: number, options: TreeOptions): number {
  return options.level1Bytes * options.levelMultiplier ** Math.max(0, level - 1);
}

/** Returns the smallest range that covers the files. Throws `RangeError` if there are none. */
export function getKeyRange(files: readonly FileMeta[]): KeyRange {
  const first = files[0];
  if (first === undefined) throw new RangeError('no files, so no range');
  let { smallest, largest } = first;
  for (const file of files) {
    if (compareInternalKeys(file.smallest, smallest) < 0) smallest = file.smallest;
    if (compareInternalKeys(file.largest, largest) > 0) largest = file.largest;
  }
  return { smallest, largest };
}

/**
 * Returns the files of a level that overlap the user keys `begin` to `end`, inclusive; `null` is
 * unbounded (db/version_set.cc, `Version::GetOverlappingInputs`). Level 0 is transitive by default:
 * a file that extends the range restarts the search, because an older version of a key must never
 * stay above a newer one.
 */
export function findOverlappingFiles<F extends FileMeta>(
  version: Version<F>,
  level: number,
  begin: UserKey | null,
  end: UserKey | null,
  transitive = true,
): readonly F[] {
  const files = version.levels[level] ?? [];
  if (level > 0) return sortedOverlap(files, begin, end);
  if (!transitive) return files.filter((file) => overlaps(file, begin, end));
  return transitiveOverlap(files, begin, end);
}

function overlaps(file: FileMeta, begin: UserKey | null, end: UserKey | null): boolean {
  if (begin !== null && compareUserKeys(file.largest.user, begin) < 0) return false;
  return end === null || compareUserKeys(file.smallest.user, end) <= 0;
}

function transitiveOverlap<F extends FileMeta>(
  files: readonly F[],
  begin: UserKey | null,
  end: UserKey | null,
): readonly F[] {
  let from = begin;
  let to = end;
  let found: F[] = [];
  for (let i = 0; i < files.length; i++) {
    const file = files[i]!;
    if (!overlaps(file, from, to)) continue;
    const wider =
      (from !== null && compareUserKeys(file.smallest.user, from) < 0) ||
      (to !== null && compareUserKeys(file.largest.user, to) > 0);
    if (!wider) {
      found.push(file);
      continue;
    }
    if (from !== null && compareUserKeys(file.smallest.user, from) < 0) from = file.smallest.user;
    if (to !== null && compareUserKeys(file.largest.user, to) > 0) to = file.largest.user;
    found = [];
    i = -1;
  }
  return found;
}

/** Below level 0 files are disjoint and sorted, so the overlap is one run of them. */
function sortedOverlap<F extends FileMeta>(
  files: readonly F[],
  begin: UserKey | null,
  end: UserKey | null,
): readonly F[] {
  const from =
    begin === null
      ? 0
      : findPartitionPoint(files, (f) => compareUserKeys(f.largest.user, begin) >= 0);
  const to =
    end === null
      ? files.length
      : findPartitionPoint(files, (f) => compareUserKeys(f.smallest.user, end) > 0);
  return from < to ? files.slice(from, to) : [];
}

/** Binary search for the first element that passes a monotonic test; the length if none does. */
export function findPartitionPoint<T>(items: readonly T[], passes: (item: T) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Order of files within a level (db/version_set.cc, `BySmallestKey`). */
export function compareFiles(a: FileMeta, b: FileMeta): number {
  return compareInternalKeys(a.smallest, b.smallest) || a.number - b.number;
}

/**
 * The version after an edit (db/version_set.cc, `VersionSet::Builder`). Levels
 * that the edit does not name are the same arrays as before. Deleting a file
 * that is not there changes nothing, as in LevelDB.
 */
export function applyChanges<F extends FileMeta>(
  version: Version<F>,
  changes: FileChanges<F>,
): Version<F> {
  if (changes.deleted.length === 0 && changes.added.length === 0) return version;
  const levels = version.levels.map((files, level) => {
    const deletedNumbers = new Set<number>();
    for (const each of changes.deleted) if (each.level === level) deletedNumbers.add(each.number);
    const added: F[] = [];
    for (const each of changes.added) if (each.level === level) added.push(each.file);
    return changeLevel(files, deletedNumbers, added);
  });
  return { levels };
}

function changeLevel<F extends FileMeta>(
  files: readonly F[],
  deletedNumbers: ReadonlySet<number>,
  added: F[],
): readonly F[] {
  if (deletedNumbers.size === 0 && added.length === 0) return files;
  // A level is a set, and some writers name a file twice: in one edit, or again in the next.
  const addedByNumber = new Map(added.map((file) => [file.number, file]));
  const kept = files.filter(
    ({ number }) => !deletedNumbers.has(number) && !addedByNumber.has(number),
  );
  const merged: F[] = [];
  let from = 0;
  for (const file of [...addedByNumber.values()].sort(compareFiles)) {
    const to = findPartitionPoint(kept, (other) => compareFiles(other, file) > 0);
    for (; from < to; from++) merged.push(kept[from]!);
    merged.push(file);
  }
  for (; from < kept.length; from++) merged.push(kept[from]!);
  return merged;
}

/** `null` if every level is in order and no two files below level 0 overlap, else what is wrong. */
export function checkVersionOrder(version: Version): string | null {
  for (const [level, files] of version.levels.entries()) {
    for (let i = 1; i < files.length; i++) {
      const [left, right] = [files[i - 1]!, files[i]!];
      if (compareFiles(left, right) >= 0)
        return `files ${left.number} and ${right.number} of level ${level} are out of order`;
      if (level > 0 && compareInternalKeys(left.largest, right.smallest) >= 0)
        return `files ${left.number} and ${right.number} of level ${level} overlap`;
    }
  }
  return null;
}
