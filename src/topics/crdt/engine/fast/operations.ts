import type { Id, Side } from '../algorithm.ts';

/**
 * Consecutive insertions. The fields describe the first; IDs and Lamport times count up from it.
 */
export interface InsertRun {
  readonly kind: 'insert';
  readonly id: Id;
  readonly time: number;
  readonly parent: Id | null;
  readonly side: Side;
  /** Inserted text, one element per code point. */
  readonly text: string;
}

/**
 * Deletion of `length` elements with consecutive IDs from `target`. `id` and `time` count up too.
 */
export interface DeleteRun {
  readonly kind: 'delete';
  readonly id: Id;
  readonly time: number;
  readonly target: Id;
  readonly length: number;
}

export type RunOperation = InsertRun | DeleteRun;
