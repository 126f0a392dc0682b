import { type RunCompaction, type RunLevels, type SortedRun, sumRunBytes } from './types.ts';

/**
 * RocksDB's FIFO compaction (db/compaction/compaction_picker_fifo.cc, `PickSizeCompaction`): once
 * the tables take more than they may, the oldest are deleted, with whatever is in them.
 */
export function pickFifo<R extends SortedRun>(
  levels: RunLevels<R>,
  maxTableFilesSize: number,
): RunCompaction<R> | null {
  const runs = levels[0]!;
  let total = sumRunBytes(runs);
  let kept = runs.length;
  while (kept > 0 && total > maxTableFilesSize) total -= runs[--kept]!.bytes;
  if (kept === runs.length) return null;
  return { kind: 'drop', inputs: runs.slice(kept), outputLevel: 0, reason: 'too many bytes' };
}
