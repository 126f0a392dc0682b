import type { ListedOperation } from './types.ts';

/**
 * A log that is kept in a store and cut back: each round appends `records` of `bytes`, then deletes
 * all that is alive but the newest. It grew without end in google/leveldb#603. Keys are in order,
 * from 0, and there are `rounds * records` of them.
 */
export function generateTruncatedLog(
  rounds: number,
  records: number,
  bytes: number,
): readonly ListedOperation[] {
  const operations: ListedOperation[] = [];
  let oldest = 0;
  for (let round = 1; round <= rounds; round++) {
    const end = round * records;
    for (let key = end - records; key < end; key++) operations.push({ op: 'put', key, bytes });
    for (; oldest < end - 1; oldest++) operations.push({ op: 'delete', key: oldest, bytes: 0 });
  }
  return operations;
}
