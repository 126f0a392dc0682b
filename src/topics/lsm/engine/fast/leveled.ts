import { type CompactionPick, computeScores, pickCompaction } from '../tree/picker.ts';
import { isBaseLevelForKey, pickFlushLevel } from '../tree/placement.ts';
import type { CompactPointers } from '../tree/types.ts';
import { concatenate, mergeAll } from './columns.ts';
import { mergeColumns, type OutputCut } from './merge.ts';
import type { FastRun } from './state.ts';
import type { CompactionPlan, CompactionStrategy } from './strategy.ts';
import type { Columns, FastFile } from './types.ts';

/** LevelDB's leveled compaction, using the rules of `engine/tree`. */
export const leveledStrategy: CompactionStrategy = {
  placeFlush: ({ version, config }, { smallest, largest }) =>
    pickFlushLevel(version, smallest.user, largest.user, config.options),
  isDue: ({ version, config }) => computeScores(version, config.options).some((s) => s >= 1),
  plan(run) {
    const { version, pointers, config } = run;
    const decision = pickCompaction(version, pointers, config.options, config.rules)!;
    const { level, inputs, trivialMove } = decision;
    run.pointers = decision.pointers as CompactPointers<number>;
    if (trivialMove)
      return { kind: 'move', files: [[level, inputs[0][0]!]], outputLevel: level + 1 };
    return planMerge(run, decision);
  },
};

function planMerge(
  { version, config, layout }: FastRun,
  decision: CompactionPick<FastFile>,
): CompactionPlan {
  const { level, inputs } = decision;
  const dropsEarly = config.rules.dropTombstonesEarly === true;
  const result = mergeColumns(mergeInputs(decision), {
    layout,
    maxFileBytes: config.options.maxFileBytes,
    isTombstoneObsolete: (key) => dropsEarly || isBaseLevelForKey(version, level, key),
    cut: createGrandparentCut(
      decision,
      config.options.grandparentFactor * config.options.maxFileBytes,
    ),
  });
  const files = inputs.flatMap((levelInputs, below) =>
    levelInputs.map((file) => [level + below, file] as const),
  );
  return { kind: 'merge', files, outputLevel: level + 1, result };
}

function mergeInputs({ level, inputs }: CompactionPick<FastFile>): Columns {
  const upper = inputs[0].map(({ columns }) => columns);
  const lower = inputs[1].map(({ columns }) => columns);
  const above = level === 0 ? mergeAll(upper) : concatenate(upper);
  return lower.length === 0 ? above : mergeAll([above, concatenate(lower)]);
}

/** `Compaction::ShouldStopBefore`, evaluated only at keys where a grandparent may end. */
function createGrandparentCut(
  { grandparents }: CompactionPick<FastFile>,
  limit: number,
): OutputCut {
  let index = 0;
  let overlapped = 0;
  let hasSeenKey = false;
  const isPastGrandparent = (key: number, seq: number): boolean => {
    const largest = grandparents[index]?.largest;
    if (largest === undefined) return false;
    return key > largest.user || (key === largest.user && seq < largest.seq);
  };
  return {
    advance(key, seq) {
      while (isPastGrandparent(key, seq)) {
        if (hasSeenKey) overlapped += grandparents[index]!.bytes;
        index++;
      }
      hasSeenKey = true;
      return grandparents[index]?.largest.user ?? Number.POSITIVE_INFINITY;
    },
    shouldCut() {
      if (overlapped <= limit) return false;
      overlapped = 0;
      return true;
    },
  };
}
