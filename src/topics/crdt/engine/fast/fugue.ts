import { type Id, isSameId } from '../algorithm.ts';
import { type ElementStore, getIdAt } from './element-store.ts';
import type { FastAlgorithm } from './fast-algorithm.ts';
import type { InsertRun } from './operations.ts';
import { hasIdAt, type Run } from './run.ts';

/**
 * Fugue without an explicit tree. Without concurrent insertions at the same position, the parent
 * has no child on that side yet, and the element goes next to it. Otherwise the list is scanned
 * from the left origin on, as Yjs and Loro do (`scan`).
 */
export const fugue: FastAlgorithm = {
  id: 'fugue',
  canExtend: (run) => !run.hasRightChild,
  choosePosition(store, run, offset) {
    const isRightOccupied =
      run === null ? store.index.totalCount > 0 : hasRightChildAt(run, offset);
    return isRightOccupied
      ? { parent: store.getNextId(run, offset), side: 'left' }
      : { parent: run && getIdAt(run, offset), side: 'right' };
  },
  findPredecessor(store, insert) {
    const { parent, side } = insert;
    if (parent === null) return store.index.totalCount > 0 ? scan(store, insert) : null;
    const run = store.findRun(parent)!;
    const offset = parent.counter - run.counter;
    if (side === 'right') return hasRightChildAt(run, offset) ? scan(store, insert) : run;
    if (offset === 0 && run.hasLeftChild) return scan(store, insert);
    return store.index.previous(store.split(run, offset));
  },
  onAttached(store, { parent, side }) {
    if (parent === null) return;
    const parentRun = store.findRun(parent)!;
    if (side === 'left') parentRun.hasLeftChild = true;
    else if (hasIdAt(parentRun, parentRun.length - 1, parent)) parentRun.hasRightChild = true;
  },
};

function hasRightChildAt(run: Run, offset: number): boolean {
  return offset < run.length - 1 || run.hasRightChild;
}

/**
 * Returns an insertion's left origin, which operations therefore need not carry. A left child has
 * its parent's: the parent was the first element in that origin's right subtree, and so was
 * inserted after it too.
 */
export function deriveLeftOrigin(store: ElementStore, { parent, side }: InsertRun): Id | null {
  if (side === 'right' || parent === null) return parent;
  const run = store.findRun(parent)!;
  const offset = parent.counter - run.counter;
  return offset === 0 ? run.leftOrigin : getIdAt(run, offset - 1);
}

/**
 * Returns the run after which an insertion goes among its siblings. A run whose left origin follows
 * the insertion's descends from the run passed before, and shares its outcome. A run with the same
 * left origin is a sibling, ordered by ID; or a child of the origin with lower siblings after it;
 * or a left child of a later element, which decides.
 */
function scan(store: ElementStore, insert: InsertRun): Run | null {
  const origin = deriveLeftOrigin(store, insert);
  const start = origin && store.findRun(origin)!;
  const behind = start ? origin!.counter - start.counter + 1 : 0;
  let passed = start;
  if (start && behind < start.length) {
    const stays = insert.side === 'left' || start.replica < insert.id.replica;
    if (!stays) {
      store.split(start, behind);
      return start;
    }
  }
  let undecided = false;
  let run = start ? store.index.next(start) : store.index.first();
  for (; run !== null; run = store.index.next(run)) {
    if (insert.side === 'left' && hasIdAt(run, 0, insert.parent!)) break;
    const outcome = compareWithRun(store, insert, origin, run);
    if (outcome === 'before') break;
    if (outcome !== 'inside') undecided = outcome === 'undecided';
    if (!undecided) passed = run;
  }
  return passed;
}

function compareWithRun(store: ElementStore, insert: InsertRun, origin: Id | null, other: Run) {
  const theirs = comparePositions(store, other.leftOrigin, origin);
  if (theirs !== 0) return theirs < 0 ? 'before' : 'inside';
  if (other.side === insert.side && isSameId(other.parent, insert.parent)) {
    return other.replica < insert.id.replica ? 'after' : 'before';
  }
  if (other.side === 'right') return 'after';
  if (insert.side === 'right') return 'undecided';
  return comparePositions(store, other.parent, insert.parent) > 0 ? 'after' : 'undecided';
}

/** Returns a negative number if `a` precedes `b` in the list. `null` precedes all elements. */
function comparePositions(store: ElementStore, a: Id | null, b: Id | null): number {
  if (isSameId(a, b)) return 0;
  if (a === null || b === null) return a === null ? -1 : 1;
  const [x, y] = [store.findRun(a)!, store.findRun(b)!];
  return x === y ? a.counter - b.counter : store.index.compare(x, y);
}
