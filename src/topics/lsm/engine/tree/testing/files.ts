import type { FileMeta, UserKey, Version } from '../types.ts';
import { NUM_LEVELS } from '../types.ts';
import { compareFiles } from '../version.ts';

/** Creates file metadata between two user keys; 1 MiB by default. */
export function file<K extends UserKey>(
  number: number,
  from: K,
  to: K,
  more: { mib?: number; newest?: number; oldest?: number } = {},
): FileMeta<K> {
  return {
    number,
    bytes: (more.mib ?? 1) * (1 << 20),
    smallest: { user: from, seq: more.newest ?? number * 100, type: 'put' },
    largest: { user: to, seq: more.oldest ?? number * 100, type: 'put' },
  };
}

/** Creates a version from files by level, sorting each level. */
export function version<K extends UserKey>(...levels: FileMeta<K>[][]): Version<FileMeta<K>> {
  return {
    levels: Array.from({ length: NUM_LEVELS }, (_, level) =>
      [...(levels[level] ?? [])].sort(compareFiles),
    ),
  };
}

/** Returns the file numbers. */
export function numbers(files: readonly FileMeta[]): number[] {
  return files.map((each) => each.number);
}
