import type { Id, Side } from '../algorithm.ts';
import type { ElementStore } from './element-store.ts';
import type { InsertRun } from './operations.ts';
import type { Run } from './run.ts';

export interface TreePosition {
  readonly parent: Id | null;
  readonly side: Side;
}

/** Ordering rules that `FastText` is parameterized by. */
export interface FastAlgorithm {
  readonly id: 'causal-tree' | 'fugue';
  /** Whether a local insertion after a run's last element may extend that run. */
  canExtend(run: Run): boolean;
  /**
   * Chooses the position of a local insertion after the element at `offset`; `null` is the start.
   */
  choosePosition(store: ElementStore, run: Run | null, offset: number): TreePosition;
  /**
   * Returns the run after which a remote insertion goes, splitting one if needed; `null` at the
   * start.
   */
  findPredecessor(store: ElementStore, insert: InsertRun): Run | null;
  /** Updates the child flags of a new run's parent. */
  onAttached(store: ElementStore, run: Run): void;
}
