import type { Run } from './run.ts';

/** Maximum children of a branch, or runs of a leaf: the fastest of several powers of two. */
const MAX_FANOUT = 32;
/** Sentinel above every Lamport time, for an empty node. */
const MAX_TIME = 2 ** 30;

/**
 * B-tree node. A leaf has runs, a branch has children; all leaves are equally deep. One class
 * serves both, so that the loops below stay monomorphic.
 */
export class IndexNode {
  parent: IndexNode | null = null;
  readonly children: IndexNode[] = [];
  readonly runs: Run[] = [];
  /** Number of elements in the subtree, without tombstones. */
  visibleCount = 0;
  /** Number of elements in the subtree, tombstones included. */
  totalCount = 0;
  /** Lowest Lamport time in the subtree. */
  minTime = MAX_TIME;
  /** Next leaf; the leaves form a doubly linked list. */
  next: IndexNode | null = null;
  previous: IndexNode | null = null;
}

/**
 * B-tree of the runs in list order, with element counts per node. Runs are added and joined, but no
 * element is ever removed, so no leaf is.
 */
export class RunIndex {
  root = new IndexNode();
  /** Second result of the last `find`: the element's offset within its run. */
  offset = 0;

  get visibleCount(): number {
    return this.root.visibleCount;
  }

  get totalCount(): number {
    return this.root.totalCount;
  }

  first(): Run | null {
    let node = this.root;
    while (node.children.length > 0) node = node.children[0]!;
    return node.runs[0] ?? null;
  }

  last(): Run | null {
    let node = this.root;
    while (node.children.length > 0) node = node.children.at(-1)!;
    return node.runs.at(-1) ?? null;
  }

  next(run: Run): Run | null {
    const leaf = run.leaf!;
    return leaf.runs[leaf.runs.indexOf(run) + 1] ?? leaf.next?.runs[0] ?? null;
  }

  previous(run: Run): Run | null {
    const leaf = run.leaf!;
    return leaf.runs[leaf.runs.indexOf(run) - 1] ?? leaf.previous?.runs.at(-1) ?? null;
  }

  /** Returns the run with the visible element at an index, which must exist, and sets `offset`. */
  find(at: number): Run {
    let node = this.root;
    let rest = at;
    while (node.children.length > 0) {
      const { children } = node;
      let i = 0;
      while (rest >= children[i]!.visibleCount) rest -= children[i++]!.visibleCount;
      node = children[i]!;
    }
    for (const run of node.runs) {
      if (run.deleted) continue;
      if (rest < run.length) {
        this.offset = rest;
        return run;
      }
      rest -= run.length;
    }
    throw new RangeError(`There is no letter ${at} among ${this.visibleCount}.`);
  }

  countVisibleBefore(run: Run): number {
    let count = 0;
    for (const other of run.leaf!.runs) {
      if (other === run) break;
      if (!other.deleted) count += other.length;
    }
    for (let node = run.leaf!; node.parent; node = node.parent) {
      for (const sibling of node.parent.children) {
        if (sibling === node) break;
        count += sibling.visibleCount;
      }
    }
    return count;
  }

  /** Puts a run behind another one, or at the start. */
  insertAfter(before: Run | null, run: Run): void {
    let leaf = before === null ? this.#firstLeaf() : before.leaf!;
    let at = before === null ? 0 : leaf.runs.indexOf(before) + 1;
    if (leaf.runs.length === MAX_FANOUT) {
      const behind = this.#split(leaf, at);
      if (at > leaf.runs.length || leaf.runs.length === MAX_FANOUT) {
        at -= leaf.runs.length;
        leaf = behind;
      }
    }
    insertInto(leaf.runs, at, run);
    run.leaf = leaf;
    this.adjustCounts(run, run.deleted ? 0 : run.length, run.length);
    const time = run.counter + run.timeOffset;
    for (let node: IndexNode | null = leaf; node && time < node.minTime; node = node.parent) {
      node.minTime = time;
    }
  }

  /** Removes a run whose elements were joined into another run of the same leaf. */
  remove(run: Run): void {
    const { runs } = run.leaf!;
    runs.splice(runs.indexOf(run), 1);
    run.leaf = null;
  }

  /** Adds to the element counts of a run's leaf and of all its ancestors. */
  adjustCounts(run: Run, visibleDelta: number, totalDelta: number): void {
    for (let node = run.leaf; node; node = node.parent) {
      node.visibleCount += visibleDelta;
      node.totalCount += totalDelta;
    }
  }

  /** Returns a negative number if `a` precedes `b`, 0 if they are the same run. */
  compare(a: Run, b: Run): number {
    let [x, y] = [a.leaf!, b.leaf!];
    if (x === y) return x.runs.indexOf(a) - x.runs.indexOf(b);
    while (x.parent !== y.parent) [x, y] = [x.parent!, y.parent!];
    const siblings = x.parent!.children;
    return siblings.indexOf(x) - siblings.indexOf(y);
  }

  /**
   * Finds the first run after `run` (`null`: the start) whose first Lamport time is at most `time`.
   */
  findNextNotLaterThan(run: Run | null, time: number): Run | null {
    if (run === null) return findFirstNotLaterThan(this.root, time);
    const { runs } = run.leaf!;
    for (let i = runs.indexOf(run) + 1; i < runs.length; i++) {
      if (getStartTime(runs[i]!) <= time) return runs[i]!;
    }
    for (let node = run.leaf!; node.parent; node = node.parent) {
      const { children } = node.parent;
      for (let i = children.indexOf(node) + 1; i < children.length; i++) {
        if (children[i]!.minTime <= time) return findFirstNotLaterThan(children[i]!, time);
      }
    }
    return null;
  }

  *[Symbol.iterator](): Generator<Run, void, void> {
    for (let leaf: IndexNode | null = this.#firstLeaf(); leaf; leaf = leaf.next) yield* leaf.runs;
  }

  #firstLeaf(): IndexNode {
    let node = this.root;
    while (node.children.length > 0) node = node.children[0]!;
    return node;
  }

  /**
   * Makes room in a full leaf and in every full node above it; the new leaf is
   * returned. One that is filled from the left, as by typing, stays full.
   */
  #split(leaf: IndexNode, at: number): IndexNode {
    const right = splitNode(leaf, at === MAX_FANOUT ? MAX_FANOUT : MAX_FANOUT / 2);
    right.next = leaf.next;
    right.previous = leaf;
    if (right.next) right.next.previous = right;
    leaf.next = right;
    let [below, added] = [leaf, right];
    for (;;) {
      const { parent } = below;
      if (parent === null) {
        this.root = createRoot(below, added);
        return right;
      }
      const place = parent.children.indexOf(below) + 1;
      insertInto(parent.children, place, added);
      added.parent = parent;
      if (parent.children.length <= MAX_FANOUT) return right;
      [below, added] = [
        parent,
        splitNode(parent, place > MAX_FANOUT ? MAX_FANOUT : MAX_FANOUT / 2),
      ];
    }
  }
}

function getStartTime(run: Run): number {
  return run.counter + run.timeOffset;
}

function findFirstNotLaterThan(from: IndexNode, time: number): Run | null {
  if (from.minTime > time) return null;
  let node = from;
  while (node.children.length > 0) node = node.children.find((child) => child.minTime <= time)!;
  return node.runs.find((run) => getStartTime(run) <= time)!;
}

function insertInto<T>(list: T[], at: number, item: T): void {
  list.push(item);
  for (let i = list.length - 1; i > at; i--) list[i] = list[i - 1]!;
  list[at] = item;
}

/** Moves all but the first `keep` entries into a new node, which the caller adds to the parent. */
function splitNode(node: IndexNode, keep: number): IndexNode {
  const right = new IndexNode();
  right.runs.push(...node.runs.splice(keep));
  right.children.push(...node.children.splice(keep));
  for (const run of right.runs) run.leaf = right;
  for (const child of right.children) child.parent = right;
  recomputeSummary(node);
  recomputeSummary(right);
  return right;
}

function createRoot(left: IndexNode, right: IndexNode): IndexNode {
  const root = new IndexNode();
  root.children.push(left, right);
  left.parent = root;
  right.parent = root;
  recomputeSummary(root);
  return root;
}

function recomputeSummary(node: IndexNode): void {
  [node.visibleCount, node.totalCount, node.minTime] = [0, 0, MAX_TIME];
  for (const run of node.runs) {
    node.visibleCount += run.deleted ? 0 : run.length;
    node.totalCount += run.length;
    node.minTime = Math.min(node.minTime, getStartTime(run));
  }
  for (const child of node.children) {
    node.visibleCount += child.visibleCount;
    node.totalCount += child.totalCount;
    node.minTime = Math.min(node.minTime, child.minTime);
  }
}
