import { runStrategy, STRATEGIES, type StrategyName } from '../fast/strategies.ts';
import type { FastResult } from '../fast/types.ts';
import type { SimConfig } from '../sim/types.ts';
import { runBTree } from './b-tree-store.ts';
import { runBitcask } from './bitcask.ts';
import { runJungle } from './jungle.ts';

const NON_LSM_STORES = { 'b-tree': runBTree, bitcask: runBitcask, jungle: runJungle } as const;

/** Store model that can run a workload: an LSM tree by its strategy, or a non-LSM store. */
export type StoreName = StrategyName | keyof typeof NON_LSM_STORES;

export const STORE_NAMES = [
  ...Object.keys(STRATEGIES),
  ...Object.keys(NON_LSM_STORES),
] as StoreName[];

export const runStore = (name: StoreName, config: SimConfig, seed: number): FastResult =>
  name in NON_LSM_STORES
    ? NON_LSM_STORES[name as keyof typeof NON_LSM_STORES](config, seed)
    : runStrategy(name as StrategyName, config, seed);
