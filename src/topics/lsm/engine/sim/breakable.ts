import { type DisabledRules, LEVELDB_OPTIONS } from '../tree/options.ts';
import type { SearchBounds } from './bounded.ts';
import type { SimConfig } from './types.ts';

/**
 * Rules whose removal violates an invariant in a tiny store, with search bounds that suffice to
 * show it.
 */
export const RULE_EXPERIMENTS = {
  'drop-tombstones-early': {
    title: 'Drop tombstones early',
    rules: { dropTombstonesEarly: true },
    bounds: { writes: 3, snapshots: 0, crashes: false },
  },
  'skip-log': {
    title: 'Skip the WAL',
    rules: { skipLog: true },
    bounds: { writes: 2, snapshots: 0, crashes: true },
  },
  'ignore-snapshots': {
    title: 'Ignore snapshots',
    rules: { ignoreSnapshots: true },
    bounds: { writes: 3, snapshots: 1, crashes: false },
  },
} satisfies Record<string, { title: string; rules: DisabledRules; bounds: SearchBounds }>;

export type BreakableRule = keyof typeof RULE_EXPERIMENTS;

export const BREAKABLE_RULES = Object.keys(RULE_EXPERIMENTS) as BreakableRule[];

/** Four bytes of key and four of value; tables and levels so small that a few writes fill them. */
const TINY_CONFIG = {
  options: {
    ...LEVELDB_OPTIONS,
    writeBufferBytes: 16,
    maxFileBytes: 16,
    level0Trigger: 1,
    level0Slowdown: 2,
    level0Stop: 3,
    level1Bytes: 8,
    levelMultiplier: 2,
  },
  workload: { kind: 'list', operations: [{ op: 'put', key: 0, bytes: 4 }] },
  sizing: 'logical',
  keyBytes: 4,
  grain: 'operation',
  timing: { writeMicros: 1, slowdownMicros: 1, backgroundBytesPerMicro: 1 },
  hasReferenceModel: true,
  hasLetterKeys: true,
} as const;

/** Creates the configuration of a store small enough for exhaustive search. */
export function createTinyConfig(rules: DisabledRules, keys = 1): SimConfig {
  return { ...TINY_CONFIG, rules, keys };
}
