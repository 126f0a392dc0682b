import { type RunCompaction, type RunLevels, type SortedRun, sumRunBytes } from './types.ts';

/** Names and values as in Cassandra (SizeTieredCompactionStrategyOptions). */
export interface SizeTieredOptions {
  /** Minimum and maximum number of tables in one compaction. */
  readonly minThreshold: number;
  readonly maxThreshold: number;
  /** A table belongs to a bucket if its size lies between these shares of the bucket's average. */
  readonly bucketLow: number;
  readonly bucketHigh: number;
  /** Tables smaller than this share one bucket. */
  readonly minSSTableBytes: number;
}

export const SIZE_TIERED_OPTIONS: SizeTieredOptions = {
  minThreshold: 4,
  maxThreshold: 32,
  bucketLow: 0.5,
  bucketHigh: 1.5,
  minSSTableBytes: 50 << 20,
};

interface Bucket<R> {
  readonly runs: R[];
  average: number;
}

/**
 * Cassandra's size-tiered compaction (SizeTieredCompactionStrategy.java): tables of like size share
 * a bucket, and of the buckets with enough of them the one with the smallest tables is merged.
 */
export function pickSizeTiered<R extends SortedRun>(
  levels: RunLevels<R>,
  options: SizeTieredOptions,
): RunCompaction<R> | null {
  const full = groupIntoBuckets(levels[0]!, options)
    .filter((bucket) => bucket.length >= options.minThreshold)
    .map((bucket) => bucket.sort((a, b) => a.number - b.number).slice(0, options.maxThreshold));
  const [first, ...rest] = full;
  if (!first) return null;
  const average = (bucket: readonly R[]) => sumRunBytes(bucket) / bucket.length;
  const inputs = rest.reduce(
    (least, each) => (average(each) < average(least) ? each : least),
    first,
  );
  return { kind: 'merge', inputs, outputLevel: 0, reason: 'tables of like size' };
}

function groupIntoBuckets<R extends SortedRun>(
  runs: readonly R[],
  options: SizeTieredOptions,
): R[][] {
  const { bucketLow, bucketHigh, minSSTableBytes } = options;
  const buckets: Bucket<R>[] = [];
  for (const run of [...runs].sort((a, b) => a.bytes - b.bytes)) {
    const { bytes } = run;
    const bucket = buckets.find(
      ({ average }) =>
        (bytes > average * bucketLow && bytes < average * bucketHigh) ||
        (bytes < minSSTableBytes && average < minSSTableBytes),
    );
    if (!bucket) {
      buckets.push({ runs: [run], average: bytes });
      continue;
    }
    bucket.average = (bucket.average * bucket.runs.length + bytes) / (bucket.runs.length + 1);
    bucket.runs.push(run);
  }
  return buckets.map((bucket) => bucket.runs);
}
