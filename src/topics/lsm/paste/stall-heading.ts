import type { StallCause } from '../engine/stalls/timeline.ts';
import type { StoreEvidence } from './store.ts';

/** Returns a heading that names a stall's cause, in the past tense if the stall has ended. */
export function formatStallHeading(
  { timeline }: StoreEvidence,
  cause: StallCause,
  isStopped: boolean,
): string {
  const isSame = (wait: { readonly cause: StallCause }) => wait.cause === cause;
  const isOver = timeline.stalls.some(isSame) && !timeline.openStalls.some(isSame);
  const nearly = isStopped ? '' : 'nearly ';
  switch (cause) {
    case 'level 0':
      return `Write stall: level 0 ${isOver ? 'was' : 'is'} ${nearly}full.`;
    case 'memtable':
      return `Write stall: ${isStopped ? 'all' : 'nearly all'} memtables ${isOver ? 'were' : 'are'} full.`;
    case 'backlog':
      return `Write stall: compaction ${isOver ? 'had' : 'has'} fallen behind.`;
  }
}
