import { sum } from 'd3-array';
import type { CourseContext } from '#core/engine.ts';
import type { TreeOptions } from '../tree/options.ts';
import { LEVELDB_OPTIONS } from '../tree/options.ts';
import { countLoadOperations } from '../workloads/generate.ts';
import type { ListedOperation } from '../workloads/types.ts';
import { simCourse } from './course.ts';
import type { SimAction, SimConfig, SimState, Timing } from './types.ts';

/**
 * Scaled-down store configuration, with the seed and default actions (`course`) of its scenario.
 */
export interface ScenarioPreset {
  readonly config: SimConfig;
  readonly seed: number;
  readonly maxFrames: number;
  readonly course: (state: SimState, context: CourseContext) => SimAction | null;
}

/** Every entry of a preset is 1 KiB: four bytes of key, the rest value. */
const KEY_BYTES = 4;
const VALUE_BYTES = 1020;
const ENTRY_BYTES = KEY_BYTES + VALUE_BYTES;

/** LevelDB's triggers and ratios over sizes counted in entries. */
function createScaledOptions(memtable: number, file: number, level1: number): TreeOptions {
  return {
    ...LEVELDB_OPTIONS,
    // A memtable is full once it holds more than its buffer, so with one entry more than this.
    writeBufferBytes: (memtable - 1) * ENTRY_BYTES,
    maxFileBytes: file * ENTRY_BYTES,
    level1Bytes: level1 * ENTRY_BYTES,
  };
}

/** A client slow enough for every compaction to end before its next write. */
const SLOW_CLIENT: Timing = {
  writeMicros: 1000,
  slowdownMicros: 1000,
  backgroundBytesPerMicro: 256,
};

/** A client that fills memtables faster than they can be merged. */
const FAST_CLIENT: Timing = { writeMicros: 2, slowdownMicros: 1000, backgroundBytesPerMicro: 256 };

const BASE = {
  rules: {},
  sizing: 'logical',
  keyBytes: KEY_BYTES,
  timing: SLOW_CLIENT,
  hasReferenceModel: true,
} as const;

function put(key: number): ListedOperation {
  return { op: 'put', key, bytes: VALUE_BYTES };
}

function remove(key: number): ListedOperation {
  return { op: 'delete', key, bytes: 0 };
}

function get(key: number): ListedOperation {
  return { op: 'get', key, bytes: 0 };
}

function uniform(operations: number, deletes: number): SimConfig['workload'] {
  return {
    kind: 'writes',
    distribution: 'uniform',
    operations,
    valueBytes: VALUE_BYTES,
    deletes,
  };
}

/** One write at a time: log, memtable, acknowledgement; then a full memtable becomes a table. */
export const WRITE_PATH: ScenarioPreset = {
  seed: 1,
  maxFrames: 80,
  course: simCourse,
  config: {
    ...BASE,
    keys: 10,
    hasLetterKeys: true,
    grain: 'entry',
    options: createScaledOptions(6, 4, 16),
    workload: {
      kind: 'list',
      operations: [
        ...[7, 2, 5, 2, 9, 0, 4].map(put),
        remove(5),
        ...[8, 2].map(put),
        ...[2, 5, 3].map(get),
        ...[6, 1, 3].map(put),
      ],
    },
  },
};

/** `WRITE_PATH` with a crash while a write is logged and not yet acknowledged. */
export const WRITE_PATH_CRASH: ScenarioPreset = {
  ...WRITE_PATH,
  course: (state, context) => {
    const logged = state.pending?.stage === 'logged' && state.pending.entry.seq === 10;
    return logged && !context.hasDeviated ? { type: 'crash' } : simCourse(state, context);
  },
};

/** The course of a coarse grain, but with at most so many client operations in a frame. */
function createBatchedCourse(operations: number): ScenarioPreset['course'] {
  return (state) => {
    const action = simCourse(state);
    return action?.type === 'next' ? { type: 'next', operations } : action;
  };
}

const OPERATIONS_PER_FRAME = 6;

/**
 * Uniform overwrites of a store that has run for a while, so that level 2 is
 * well filled: LevelDB's sizes divided by 128, its counts and ratios kept.
 */
export const UNIFORM_OVERWRITES: ScenarioPreset = {
  seed: 8,
  maxFrames: 200,
  course: createBatchedCourse(OPERATIONS_PER_FRAME),
  config: {
    ...BASE,
    hasReferenceModel: false,
    keys: 800,
    grain: 'pick',
    mergeFrames: 10,
    options: createScaledOptions(17, 16, 80),
    timing: { writeMicros: 1000, slowdownMicros: 1000, backgroundBytesPerMicro: 20 },
    workload: {
      kind: 'writes',
      distribution: 'uniform',
      operations: 20_000,
      valueBytes: VALUE_BYTES,
      deletes: 0.1,
      reads: 0.15,
    },
    warmUpOperations: 3060,
  },
};

/** Uniform writes from a fast client: level 0 grows to 8 files, and writes are slowed. */
export const STALLS: ScenarioPreset = {
  seed: 7,
  maxFrames: 200,
  course: simCourse,
  config: {
    ...BASE,
    keys: 100,
    grain: 'pick',
    timing: FAST_CLIENT,
    options: createScaledOptions(16, 8, 64),
    workload: uniform(3000, 0),
    warmUpOperations: 400,
  },
};

/** One compaction from the pick to the install, entry by entry. */
export const ONE_COMPACTION: ScenarioPreset = {
  seed: 8,
  maxFrames: 64,
  course: simCourse,
  config: {
    ...BASE,
    keys: 26,
    hasLetterKeys: true,
    grain: 'entry',
    options: createScaledOptions(7, 6, 20),
    workload: uniform(400, 0.15),
    warmUpOperations: 110,
  },
};

/** Reads between writes: each looks through level 0 file by file, then once in each level. */
export const LOOKUPS: ScenarioPreset = {
  seed: 4,
  maxFrames: 126,
  course: simCourse,
  config: {
    ...BASE,
    keys: 64,
    grain: 'operation',
    mergeFrames: 6,
    options: createScaledOptions(8, 8, 40),
    workload: {
      kind: 'writes',
      distribution: 'uniform',
      operations: 4000,
      valueBytes: VALUE_BYTES,
      deletes: 0,
      reads: 0.4,
    },
    warmUpOperations: 300,
  },
};

const WRITES_BEFORE_SNAPSHOT = 24;

/**
 * Sixteen keys at rest in level 2, then overwrites and deletes with a snapshot
 * in their midst. The first compaction must keep what the snapshot sees; once
 * that is released, the next ones drop it, tombstones included.
 */
export const TOMBSTONES_AND_SNAPSHOT: ScenarioPreset = {
  seed: 1,
  maxFrames: 120,
  course: (state, context) => {
    const { snapshots, counters, pending } = state;
    if (!context.hasDeviated && pending === null) {
      const held = snapshots[0];
      if (held === undefined && state.seq === WRITES_BEFORE_SNAPSHOT && counters.gets === 0)
        return { type: 'snapshot' };
      if (held !== undefined && counters.compactions > 0 && counters.gets > 0)
        return { type: 'release', seq: held };
    }
    return simCourse(state, context);
  },
  config: {
    ...BASE,
    keys: 16,
    hasLetterKeys: true,
    grain: 'operation',
    mergeFrames: 1000,
    options: createScaledOptions(4, 4, 12),
    warmUpOperations: 16,
    workload: {
      kind: 'list',
      operations: [
        ...[0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15].map(put),
        ...[put(1), remove(4), put(7), put(10)],
        ...[put(0), remove(3), put(7), put(12)],
        get(3),
        ...[put(2), put(4), remove(6), put(14)],
        ...[remove(1), put(5), remove(7), put(9), put(13)],
        ...[put(0), put(3), remove(10), put(12)],
        ...[put(6), get(7), get(10)],
      ],
    },
  },
};

/** Keys in order: every table goes straight to level 2, and nothing is ever compacted. */
export const SEQUENTIAL_LOAD: ScenarioPreset = {
  seed: 1,
  maxFrames: 80,
  course: simCourse,
  config: {
    ...BASE,
    keys: 160,
    grain: 'pick',
    options: createScaledOptions(8, 8, 40),
    workload: {
      kind: 'writes',
      distribution: 'sequential',
      operations: 160,
      valueBytes: VALUE_BYTES,
      deletes: 0,
    },
  },
};

/** YCSB's workload A over a store just loaded: half reads, half updates, a few keys hot. */
export const YCSB_A: ScenarioPreset = {
  seed: 5,
  maxFrames: 240,
  course: simCourse,
  config: {
    ...BASE,
    keys: 64,
    grain: 'operation',
    options: createScaledOptions(8, 8, 40),
    workload: { kind: 'ycsb', workload: 'A', operations: 160, valueBytes: VALUE_BYTES },
    warmUpOperations: 64,
  },
};

/** Size of the key space in `createWorkloadPreset`. */
export const WORKLOAD_KEYS = 400;

/**
 * Creates a preset for a generated workload, with `batch` operations per frame and levels that fill
 * within `frames`.
 */
export function createWorkloadPreset(
  workload: Exclude<SimConfig['workload'], { kind: 'list' }>,
  frames: number,
  batch: number,
): ScenarioPreset {
  const grain = batch === 1 ? 'operation' : 'pick';
  return {
    seed: 1,
    maxFrames: frames,
    course: batch === 1 ? simCourse : createBatchedCourse(batch),
    config: {
      ...BASE,
      hasReferenceModel: false,
      keys: WORKLOAD_KEYS,
      grain,
      mergeFrames: 6,
      options: createScaledOptions(17, 16, 80),
      timing: { writeMicros: 1000, slowdownMicros: 1000, backgroundBytesPerMicro: 40 },
      workload: { ...workload, valueBytes: VALUE_BYTES },
      warmUpOperations: countLoadOperations(workload, WORKLOAD_KEYS),
    },
  };
}

/** Memtables that a reader's own workload should fill, so that there is something to see. */
const MEMTABLES_TO_FILL = 40;
/** LevelDB's level 1 is five files large. */
const LEVEL1_FILES = 5;

/** A reader's own operations, with sizes chosen so that they fill a few levels. */
export function createListPreset(
  operations: readonly ListedOperation[],
  keys: number,
): ScenarioPreset {
  const sizes = operations.filter(({ op }) => op === 'put').map(({ bytes }) => bytes + KEY_BYTES);
  const total = sum(sizes);
  const largest = sizes.reduce((most, bytes) => Math.max(most, bytes), ENTRY_BYTES);
  const buffer = Math.max(4 * largest, Math.ceil(total / MEMTABLES_TO_FILL));
  return {
    seed: 1,
    maxFrames: 2000,
    course: simCourse,
    config: {
      ...BASE,
      hasReferenceModel: false,
      keys,
      grain: 'operation',
      mergeFrames: 6,
      options: {
        ...LEVELDB_OPTIONS,
        writeBufferBytes: buffer,
        maxFileBytes: buffer,
        level1Bytes: LEVEL1_FILES * buffer,
      },
      timing: { ...SLOW_CLIENT, backgroundBytesPerMicro: Math.max(1, Math.ceil(buffer / 40)) },
      workload: { kind: 'list', operations },
    },
  };
}
