import { applyChanges, type FileChanges, sumFileBytes } from '../tree/version.ts';
import { createFastFile } from './columns.ts';
import { toTable } from './memtable.ts';
import {
  assignOutputNumbers,
  copyCounters,
  type FastCompaction,
  type FastFlush,
  type FastRun,
  hasBackgroundWork,
  isWriteStalled,
} from './state.ts';
import type { CompactionPlan } from './strategy.ts';
import type { FastEdit, FastFile } from './types.ts';

/** An edit of the version, before it is recorded. */
type PendingEdit = FileChanges<FastFile> & Pick<FastEdit, 'kind' | 'level' | 'userBytesAtStart'>;

/** Whether the background thread has something to do that it would have begun by now. */
export function isBackgroundDue(run: FastRun): boolean {
  if (!hasBackgroundWork(run)) return false;
  const { compaction } = run;
  // A running compaction needs no steps: it is due when its last entry is done.
  if (compaction !== null && run.flush === null && run.immutable === null)
    return getCompactionEndTime(run, compaction) <= run.clock;
  return run.backgroundClock <= run.clock;
}

/** Runs one background step. Priority: flush, running compaction, new pick. */
export function runBackgroundStep(run: FastRun): void {
  const wasStalled = isWriteStalled(run);
  const cause = run.immutable === null ? 'level 0' : 'memtable';
  const edit = advanceJob(run);
  if (edit === null) return;
  run.version = applyChanges(run.version, edit);
  run.needsCompaction = run.strategy.isDue(run);
  if (wasStalled && !isWriteStalled(run)) endWriteStall(run, cause);
  recordEdit(run, edit);
}

function advanceJob(run: FastRun): PendingEdit | null {
  if (run.flush !== null) return installFlush(run, run.flush);
  if (run.immutable !== null) return startFlush(run);
  if (run.compaction !== null) return installCompaction(run, run.compaction);
  return startCompaction(run);
}

/** Moves the client clock up to the background clock and records the stall. */
function endWriteStall(run: FastRun, cause: 'memtable' | 'level 0'): void {
  const from = run.clock;
  const micros = Math.max(0, run.backgroundClock - from);
  run.clock += micros;
  if (micros > 0) run.timeline.stalls.push({ from, to: run.clock, cause });
  run.counters.stallMicros += micros;
  run.longestStallMicros = Math.max(run.longestStallMicros, micros);
}

function recordEdit(
  run: FastRun,
  { kind, level, userBytesAtStart, deleted, added }: PendingEdit,
): void {
  run.edits.push({
    kind,
    level,
    deleted,
    added: added.map(({ level: to, file }) => {
      const { number, bytes, smallest, largest } = file;
      return { level: to, file: { number, bytes, smallest, largest } };
    }),
    clock: run.clock,
    backgroundClock: run.backgroundClock,
    counters: copyCounters(run.counters),
    lostKeys: run.lostKeys,
    longestStallMicros: run.longestStallMicros,
    ...(userBytesAtStart !== undefined && { userBytesAtStart }),
  });
}

function startFlush(run: FastRun): null {
  const { columns, bytes } = toTable(run.immutable!, run.layout);
  const file = createFastFile(run.nextFile++, bytes, columns);
  const level = run.strategy.placeFlush(run, file);
  const micros = Math.floor(bytes / run.config.timing.backgroundBytesPerMicro);
  const from = run.backgroundClock;
  run.backgroundClock += micros;
  run.timeline.flushes.push({ from, to: run.backgroundClock });
  if (run.compaction !== null) run.compaction.startedAt += micros;
  run.flush = { file, level };
  return null;
}

function installFlush(run: FastRun, { file, level }: FastFlush): PendingEdit {
  const { counters } = run;
  run.flush = null;
  run.immutable = null;
  counters.flushBytes += file.bytes;
  counters.flushes++;
  counters.tableBytes += file.bytes;
  counters.peakBytes = Math.max(counters.peakBytes, counters.tableBytes);
  return { kind: 'flush', level, deleted: [], added: [{ level, file }] };
}

/** Starts the strategy's next plan. Moves and drops complete at once and return their edit. */
function startCompaction(run: FastRun): PendingEdit | null {
  const plan = run.strategy.plan(run);
  const { kind, files, outputLevel, result } = plan;
  if (result) {
    const at = run.backgroundClock;
    run.compaction = {
      plan,
      result,
      userBytesAtStart: run.counters.userBytes,
      pickedAt: at,
      startedAt: at,
      outputNumbers: [],
    };
    return null;
  }
  const deleted = listDeletions(plan);
  if (kind === 'drop') {
    for (const [, file] of files) markKeysLost(run, file);
    run.counters.tableBytes -= sumFileBytes(files.map(([, file]) => file));
    return { kind, level: outputLevel, deleted, added: [] };
  }
  run.counters.moves++;
  return {
    kind: 'move',
    level: files[0]![0],
    deleted,
    added: files.map(([, file]) => ({ level: outputLevel, file })),
  };
}

function countInputsByLevel({ files }: CompactionPlan): [level: number, files: number][] {
  const levels = [...new Set(files.map(([level]) => level))];
  return levels.map((level) => [level, files.filter(([each]) => each === level).length]);
}

function listDeletions({ files }: CompactionPlan): PendingEdit['deleted'] {
  return files.map(([level, { number }]) => ({ level, number }));
}

/** Marks the keys whose newest version is in a dropped file; an older version must not be read. */
function markKeysLost(run: FastRun, { columns }: FastFile): void {
  for (const [i, key] of columns.keys.entries()) {
    if (run.newestSeqByKey[key] !== columns.seqs[i] || run.liveBytesByKey[key] === 0) continue;
    run.newestSeqByKey[key] = 0;
    run.lostKeys++;
  }
}

function installCompaction(run: FastRun, compaction: FastCompaction): PendingEdit {
  const { counters } = run;
  const { plan, result } = compaction;
  const { files, outputLevel } = plan;
  run.backgroundClock =
    getCompactionEndTime(run, compaction) + (run.config.timing.deleteMicros ?? 0) * files.length;
  assignOutputNumbers(run, compaction, result.inputEntries);
  run.timeline.compactions.push({
    from: compaction.pickedAt,
    to: run.backgroundClock,
    files: countInputsByLevel(plan),
  });
  run.compaction = null;
  const read = sumFileBytes(files.map(([, file]) => file));
  // Counted under the input level, since LevelDB's compactions always go one level down.
  const level = Math.max(0, outputLevel - 1);
  counters.peakBytes = Math.max(counters.peakBytes, counters.tableBytes + result.writtenBytes);
  counters.compactionRead[level]! += read;
  counters.compactionWritten[level]! += result.writtenBytes;
  counters.tableBytes += result.writtenBytes - read;
  counters.compactions++;
  counters.mergedEntries += result.inputEntries;
  counters.droppedEntries += result.inputEntries - result.keptEntries;
  return {
    kind: 'compaction',
    level,
    userBytesAtStart: compaction.userBytesAtStart,
    deleted: listDeletions(plan),
    added: result.outputs.map(({ columns, bytes }, i) => ({
      level: outputLevel,
      file: createFastFile(compaction.outputNumbers[i]!, bytes, columns),
    })),
  };
}

/** Returns the simulated time at which the last entry is merged, in microseconds. */
function getCompactionEndTime(run: FastRun, compaction: FastCompaction): number {
  const { cumulativeBytes, inputEntries } = compaction.result;
  const rate = run.config.timing.backgroundBytesPerMicro;
  return compaction.startedAt + Math.floor(cumulativeBytes[inputEntries - 1]! / rate);
}
