import { pickFifo } from '../runs/fifo.ts';
import { pickLazyLeveling } from '../runs/lazy-leveling.ts';
import { pickSizeTiered, SIZE_TIERED_OPTIONS } from '../runs/size-tiered.ts';
import { pickUniversal, UNIVERSAL_OPTIONS } from '../runs/universal.ts';
import type { SimConfig } from '../sim/types.ts';
import { DEFAULT_OPTIONS, LEVELDB_OPTIONS, type TreeOptions } from '../tree/options.ts';
import { createIncrementalStrategy } from './incremental.ts';
import { leveledStrategy } from './leveled.ts';
import { advanceFastRun, getFastResult, startFastRun } from './run.ts';
import type { FastRun } from './state.ts';
import { type CompactionStrategy, createSortedRunStrategy } from './strategy.ts';
import type { FastResult } from './types.ts';
import { createUnifiedStrategy } from './unified.ts';

/** Level-0 file counts that slow down and stop writes; higher where all files stay in level 0. */
type StallTriggers = Pick<TreeOptions, 'level0Slowdown' | 'level0Stop'>;
const NO_STALLS: StallTriggers = {
  level0Slowdown: Number.POSITIVE_INFINITY,
  level0Stop: Number.POSITIVE_INFINITY,
};
const { level0Slowdown, level0Stop } = DEFAULT_OPTIONS.RocksDB;

/** With a higher trigger, universal compaction would slow down the writes before it merges. */
export const MAX_UNIVERSAL_TRIGGER = level0Slowdown - 1;

interface StrategyDefinition {
  readonly stallTriggers: StallTriggers;
  createStrategy(options: TreeOptions): CompactionStrategy;
}

/** FIFO's size limit in memtables. RocksDB's is in bytes, 1 GiB by default. */
const FIFO_MEMTABLES = 15;

/** Compaction strategies by name, with the defaults of the systems that they come from. */
export const STRATEGIES = {
  leveled: { stallTriggers: LEVELDB_OPTIONS, createStrategy: () => leveledStrategy },
  lazy: {
    stallTriggers: NO_STALLS,
    createStrategy: ({ writeBufferBytes }) =>
      createSortedRunStrategy((levels) =>
        pickLazyLeveling(levels, { ratio: 4, runBytes: writeBufferBytes }),
      ),
  },
  universal: {
    stallTriggers: { level0Slowdown, level0Stop },
    createStrategy: ({ universalTrigger: trigger = UNIVERSAL_OPTIONS.trigger }) =>
      createSortedRunStrategy((levels) => pickUniversal(levels, { ...UNIVERSAL_OPTIONS, trigger })),
  },
  'size-tiered': {
    stallTriggers: NO_STALLS,
    // Cassandra's tables begin above the 50 MB under which all share a bucket; these never would.
    createStrategy: () =>
      createSortedRunStrategy((levels) =>
        pickSizeTiered(levels, { ...SIZE_TIERED_OPTIONS, minSSTableBytes: 0 }),
      ),
  },
  fifo: {
    stallTriggers: NO_STALLS,
    createStrategy: ({ writeBufferBytes }) =>
      createSortedRunStrategy((levels) => pickFifo(levels, FIFO_MEMTABLES * writeBufferBytes)),
  },
  incremental: {
    stallTriggers: NO_STALLS,
    createStrategy: ({ writeBufferBytes }) => createIncrementalStrategy(writeBufferBytes),
  },
  'unified-t4': {
    stallTriggers: NO_STALLS,
    createStrategy: ({ writeBufferBytes }) => createUnifiedStrategy('T4', writeBufferBytes),
  },
  'unified-l10': {
    stallTriggers: NO_STALLS,
    createStrategy: ({ writeBufferBytes }) => createUnifiedStrategy('L10', writeBufferBytes),
  },
} as const satisfies Readonly<Record<string, StrategyDefinition>>;

export type StrategyName = keyof typeof STRATEGIES;

/** Starts a fast run with the named compaction strategy. */
export function startStrategy(name: StrategyName, config: SimConfig, seed: number): FastRun {
  const { stallTriggers, createStrategy }: StrategyDefinition = STRATEGIES[name];
  const { level0Slowdown, level0Stop } = stallTriggers;
  const options = { ...config.options, level0Slowdown, level0Stop };
  return startFastRun({ ...config, options }, seed, createStrategy(options));
}

export function runStrategy(name: StrategyName, config: SimConfig, seed: number): FastResult {
  const run = startStrategy(name, config, seed);
  advanceFastRun(run, Number.POSITIVE_INFINITY);
  return getFastResult(run);
}
