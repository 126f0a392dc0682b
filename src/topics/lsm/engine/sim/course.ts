import type { CourseContext } from '#core/engine.ts';
import { getRefusalReason } from './action-rules.ts';
import { hasBackgroundWork, isBackgroundDue, isMergeComplete } from './background.ts';
import { isWrite, isWriteStalled, needsRotation, peekOperation, UNTIL_FULL } from './client.ts';
import type { SimAction, SimState } from './types.ts';

const DEFAULT_MERGE_FRAMES = 12;
/** Applies at coarse grains if `mergeFrames` is not set. */
const MIN_ENTRIES_PER_FRAME = 6;

/**
 * Returns the default next action, at the granularity of `config.grain`. The client runs its next
 * operation unless the background thread is behind on the simulated clock, and stalls where LevelDB
 * would. Returns `null` once the workload and all background work have ended. At entry grain a
 * flush interrupts a merge between two entries, as in LevelDB; at coarser grains it waits for the
 * frame's batch.
 */
export function simCourse(state: SimState, _context?: CourseContext): SimAction | null {
  if (state.isCrashed) return { type: 'recover' };
  if (state.pending !== null)
    return { type: state.pending.stage === 'logged' ? 'insert' : 'acknowledge' };
  if (isBackgroundDue(state)) return getBackgroundAction(state);
  const next = peekOperation(state);
  if (next === null || isWriteStalled(state))
    return hasBackgroundWork(state) ? getBackgroundAction(state) : null;
  if (isWrite(next) && needsRotation(state)) return { type: 'rotate' };
  switch (state.config.grain) {
    case 'entry':
      return { type: 'next' };
    case 'operation':
      return { type: 'next', operations: 1 };
    default:
      return { type: 'next', operations: UNTIL_FULL };
  }
}

/** Returns the background thread's next action. Requires pending background work. */
export function getBackgroundAction(state: SimState): SimAction | null {
  const { config, job } = state;
  if (config.grain === 'compaction') return { type: 'compact' };
  if (job?.kind === 'flush') return { type: 'install' };
  if (state.immutable !== null && getRefusalReason(state, { type: 'flush' }) === null)
    return { type: 'flush' };
  if (job === null) return { type: 'pick' };
  if (isMergeComplete(job)) return { type: 'install' };
  return { type: 'merge', entries: getMergeBatchSize(state) };
}

/** Entries that one frame of the course merges. */
export function getMergeBatchSize({ config, job }: SimState): number {
  if (config.grain === 'entry' || job?.kind !== 'compaction') return 1;
  const { mergeFrames } = config;
  if (mergeFrames !== undefined) return Math.max(1, Math.ceil(job.totalEntries / mergeFrames));
  return Math.max(MIN_ENTRIES_PER_FRAME, Math.ceil(job.totalEntries / DEFAULT_MERGE_FRAMES));
}
