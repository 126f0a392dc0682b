import type { Id, Side } from '../algorithm.ts';
import type { IndexNode } from './run-index.ts';

/**
 * Adjacent elements of one replica with consecutive IDs and Lamport times, each inserted after the
 * previous one, and all visible or all tombstones. Only the first element's position is stored:
 * each later one is the right child of its predecessor.
 */
export class Run {
  readonly replica: number;
  /** Operation counter of the first element. */
  counter: number;
  length: number;
  /** Lamport time minus counter, which is the same for all elements of the run. */
  readonly timeOffset: number;
  deleted = false;
  /** Parent of the first element; `null` is the root. */
  parent: Id | null;
  side: Side;
  leftOrigin: Id | null;
  /** Whether the first element has a left child. Never reset, since elements are never removed. */
  hasLeftChild = false;
  /** Whether the last element has a right child. All others have one: the next in the run. */
  hasRightChild = false;
  /** Leaf of the `RunIndex` that holds this run. */
  leaf: IndexNode | null = null;

  constructor(
    replica: number,
    counter: number,
    length: number,
    timeOffset: number,
    parent: Id | null,
    side: Side,
    leftOrigin: Id | null,
  ) {
    this.replica = replica;
    this.counter = counter;
    this.length = length;
    this.timeOffset = timeOffset;
    this.parent = parent;
    this.side = side;
    this.leftOrigin = leftOrigin;
  }
}

export function hasIdAt(run: Run, offset: number, id: Id): boolean {
  return run.replica === id.replica && run.counter + offset === id.counter;
}

/**
 * Whether an insertion is by the run's replica, with the next counter and the next Lamport time.
 */
export function isContinuation(run: Run, replica: number, counter: number, time: number): boolean {
  return (
    run.replica === replica &&
    run.counter + run.length === counter &&
    run.timeOffset === time - counter
  );
}
