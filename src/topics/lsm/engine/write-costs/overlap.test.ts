import { sum } from 'd3-array';
import { expect, test } from 'vitest';
import { computeFrames, createMainRun } from '#core/timeline.ts';
import { writeCostScenarios } from '../../scenarios/write-cost.ts';
import { maxBytesForLevel, sumFileBytes } from '../tree/version.ts';
import { createStoreConfig, getCurrentStep, type WriteCostState } from './engine.ts';
import { findEdit } from './level-writes.ts';
import { runFastStore, type StoreSnapshot } from './snapshots.ts';

/** Why a merge rewrites far fewer than ten bytes per byte, although the levels' limits grow tenfold. */

/** Sizes in one compaction, in bytes, and the share of all keys that its upper inputs span. */
interface Merge {
  readonly upperLevel: number;
  readonly lowerLevel: number;
  readonly upperInputs: number;
  readonly lowerInputs: number;
  readonly moved: number;
  readonly rewritten: number;
  readonly span: number;
}

function measureMerge(
  before: StoreSnapshot,
  after: StoreSnapshot,
  level: number,
  keys: number,
): Merge | null {
  const edit = findEdit(before.version, after.version);
  if (edit?.outputLevel !== level || edit.upperInputs.length === 0) return null;
  const lower = before.version.levels[level]!;
  const ends = edit.upperInputs.flatMap(({ smallest, largest }) => [smallest.user, largest.user]);
  const [earlier, later] = [before.levelWrites[level]!, after.levelWrites[level]!];
  return {
    upperLevel: sumFileBytes(before.version.levels[level - 1]!),
    lowerLevel: sumFileBytes(lower),
    upperInputs: sumFileBytes(edit.upperInputs),
    lowerInputs: sumFileBytes(lower.filter((file) => !after.version.levels[level]!.includes(file))),
    moved: later.moved - earlier.moved,
    rewritten: later.rewritten - earlier.rewritten,
    span: (Math.max(...ends) - Math.min(...ends) + 1) / keys,
  };
}

/** Measures the compactions into a level that the bars of a scenario's last frame count. */
function measureLevel(id: string, level: number) {
  const scenario = writeCostScenarios.find((each) => each.id === id)!;
  const state: WriteCostState = computeFrames(scenario, createMainRun(scenario)).at(-1)!.state;
  const bar = getCurrentStep(state).averages[level + 1]!;
  const config = { ...createStoreConfig(state.config.keys), warmUpOperations: 0 };
  const merges: Merge[] = [];
  let before: StoreSnapshot | null = null;
  for (const snapshot of runFastStore(config, scenario.seed, 0)) {
    if (!snapshot) continue;
    const merge = before && measureMerge(before, snapshot, level, config.keys);
    if (merge) merges.push(merge);
    before = snapshot;
    const { moved, rewritten } = snapshot.levelWrites[level]!;
    const { userBytes } = snapshot.counters;
    if (moved / userBytes === bar.moved && rewritten / userBytes === bar.rewritten) break;
  }
  const total = (name: keyof Merge): number => sum(merges, (merge) => merge[name]);
  const getFill = (name: keyof Merge, at: number): number =>
    total(name) / merges.length / maxBytesForLevel(at, config.options);
  const overlap = total('rewritten') / total('moved');
  expect(overlap).toBeCloseTo(bar.rewritten / bar.moved, 6);
  return {
    overlap,
    met: total('lowerInputs') / total('upperInputs'),
    sizeRatio: total('lowerLevel') / total('upperLevel'),
    upperFill: getFill('upperLevel', level - 1),
    lowerFill: getFill('lowerLevel', level),
    /** Bytes per key in the upper inputs, relative to their whole level. */
    density: total('upperInputs') / sum(merges, ({ upperLevel, span }) => upperLevel * span),
  };
}

test('L1 is about as large as the L0 that is merged into it, so a byte rewrites one', () => {
  const { sizeRatio, overlap } = measureLevel('kilobyte', 1);
  expect(sizeRatio).toBeCloseTo(1.1, 1);
  expect(overlap).toBeCloseTo(1, 1);
});

test('500 keys half fill L2, where a byte meets three, replaces one and rewrites two', () => {
  const { lowerFill, met, overlap } = measureLevel('kilobyte', 2);
  expect(lowerFill).toBeCloseTo(0.5, 1);
  expect([met, met - overlap, overlap].map(Math.round)).toEqual([3, 1, 2]);
});

test('a byte rewrites four in a full L2, because it leaves the densest part of an overfull L1', () => {
  const { lowerFill, upperFill, density, overlap } = measureLevel('kilobyte-deeper', 2);
  expect(lowerFill).toBeCloseTo(1, 1);
  expect(upperFill).toBeGreaterThan(1.3);
  expect(density).toBeGreaterThan(1.5);
  expect(Math.round(overlap)).toBe(4);
  // These two factors account for the whole difference from ten.
  expect((10 * lowerFill) / upperFill / density).toBeCloseTo(overlap, 0);
});
