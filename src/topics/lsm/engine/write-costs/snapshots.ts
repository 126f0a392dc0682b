import { advanceFastRun, startFastRun } from '../fast/run.ts';
import { simCourse } from '../sim/course.ts';
import { simEngine, warmUp } from '../sim/engine.ts';
import type { Counters, SimConfig } from '../sim/types.ts';
import { createLevelWriteCounter, type LevelWrites, type StoreVersion } from './level-writes.ts';

/** State of a store as a trace needs it. At most one version edit lies between two snapshots. */
export interface StoreSnapshot {
  readonly seq: number;
  /** Sequence number of the traced key's latest put; may be 0 once that has left the memtable. */
  readonly putSeq: number;
  readonly version: StoreVersion;
  readonly levelWrites: readonly LevelWrites[];
  /** Valid only until the next snapshot is taken. */
  readonly counters: Counters;
}

/** Snapshots from the end of the warm-up on; `null` wherever the caller may pause before that. */
export type SnapshotStream = Generator<StoreSnapshot | null, void, void>;

const OPERATIONS_PER_SLICE = 64;

export function* runFastStore(config: SimConfig, seed: number, key: number): SnapshotStream {
  const run = startFastRun(config, seed);
  const countLevelWrites = createLevelWriteCounter(config.keyBytes);
  // The run has already drawn its next operation.
  const countLeft = (): number => (config.warmUpOperations ?? 0) - (run.workload.issued - 1);
  for (let edits = -1; countLeft() > 0 || edits < run.edits.length;) {
    edits = run.edits.length;
    advanceFastRun(run, Math.min(countLeft(), OPERATIONS_PER_SLICE), 1);
    countLevelWrites(run.version);
    yield null;
  }
  do {
    const { seq, version, counters } = run;
    const putSeq = run.liveBytesByKey[key]! > 0 ? run.newestSeqByKey[key]! : 0;
    yield { seq, putSeq, version, counters, levelWrites: countLevelWrites(version) };
  } while (!advanceFastRun(run, 1, 1));
}

export function* runSimStore(config: SimConfig, seed: number, key: number): SnapshotStream {
  const countLevelWrites = createLevelWriteCounter(config.keyBytes);
  const states = warmUp(config, seed);
  let slice = states.next();
  for (; !slice.done; slice = states.next()) {
    countLevelWrites(slice.value.version);
    yield null;
  }
  for (let state = slice.value; ;) {
    const { seq, version, counters, memtable } = state;
    const put = memtable.entries.find((entry) => entry.key === key && entry.type === 'put');
    yield { seq, putSeq: put?.seq ?? 0, version, counters, levelWrites: countLevelWrites(version) };
    const action = simCourse(state);
    if (action === null) return;
    state = simEngine.step(state, action).state;
  }
}
