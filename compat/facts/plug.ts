import type { BankState } from '#topics/plug/engine/bank.ts';
import type { CacheState } from '#topics/plug/engine/failed-fsync.ts';
import { getDisk, type SaveState } from '#topics/plug/engine/save-state.ts';
import type { TornPageState } from '#topics/plug/engine/torn-page.ts';
import type { WalState } from '#topics/plug/engine/wal-recovery.ts';
import type { YoursState } from '#topics/plug/engine/yours.ts';

/** A number is the step of the figure on checkpoints. */
type State = SaveState | BankState | TornPageState | CacheState | WalState | YoursState | number;

export function plugFacts(state: State): unknown {
  if (typeof state === 'number') return { step: state };
  if ('arrivals' in state) {
    const { fileSystem, callCount, phase } = state;
    return { fileSystem, calls: callCount, phase, disk: getDisk(state) };
  }
  if ('recording' in state) {
    const { journal, synchronous } = state.recording;
    return { journal, synchronous, calls: state.callCount };
  }
  if ('steps' in state) {
    const { protection, newHalf } = state.settings;
    return { protection, newHalf, steps: state.steps };
  }
  if ('redoPoint' in state) {
    const { phase, memory, disk, records, redoPoint, replays } = state;
    const log = records.map(({ page, hasImage }) => (hasImage ? `${page}+image` : page)).join(' ');
    return { phase, memory, disk, log, redoPoint, replays };
  }
  if ('isDirty' in state) {
    const { cache, isDirty, disk, history } = state;
    const calls = history.map(({ operation, result }) => `${operation} ${result}`);
    return { cache, dirty: isDirty, disk, calls };
  }
  const { config, fileSystem, isCut, remedy } = state;
  return { calls: config.calls.map((call) => call.join(' ')), fileSystem, cut: isCut, remedy };
}
