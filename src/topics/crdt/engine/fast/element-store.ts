import type { Id } from '../algorithm.ts';
import { ReplicaLog } from './replica-log.ts';
import { hasIdAt, isContinuation, Run } from './run.ts';
import { RunIndex } from './run-index.ts';

/** Exclusive upper bound of replica indexes, which are assigned consecutively. */
export const MAX_REPLICAS = 2 ** 12;

/** All elements of a document, tombstones included, indexed by list position and by ID. */
export class ElementStore {
  readonly index = new RunIndex();
  readonly #logs: ReplicaLog[] = [];

  getLog(replica: number): ReplicaLog {
    const log = this.#logs[replica];
    if (log) return log;
    if (!(Number.isInteger(replica) && replica >= 0 && replica < MAX_REPLICAS)) {
      throw new RangeError(`There is no replica ${replica}: they are 0 to ${MAX_REPLICAS - 1}.`);
    }
    while (this.#logs.length <= replica) this.#logs.push(new ReplicaLog());
    return this.#logs[replica]!;
  }

  get replicaCount(): number {
    return this.#logs.length;
  }

  /** Appends a loaded run, whose operations its replica's log has already counted. */
  append(run: Run): void {
    this.getLog(run.replica).registerRun(run);
    this.index.insertAfter(this.index.last(), run);
  }

  /** Returns the run that holds an element, or `null`. */
  findRun({ replica, counter }: Id): Run | null {
    return this.#logs[replica]?.findRun(counter) ?? null;
  }

  /** Returns the ID of the element after the one at `offset`; the first ID if `run` is `null`. */
  getNextId(run: Run | null, offset: number): Id | null {
    if (run && offset + 1 < run.length) return getIdAt(run, offset + 1);
    const next = run === null ? this.index.first() : this.index.next(run);
    return next && getIdAt(next, 0);
  }

  /** Splits a run at `offset` unless that is 0, and returns the run that starts there. */
  split(run: Run, offset: number): Run {
    if (offset === 0) return run;
    const { replica, counter, timeOffset } = run;
    const before: Id = { replica, counter: counter + offset - 1 };
    const length = run.length - offset;
    const rest = new Run(replica, counter + offset, length, timeOffset, before, 'right', before);
    rest.deleted = run.deleted;
    rest.hasRightChild = run.hasRightChild;
    run.hasRightChild = true;
    run.length = offset;
    this.index.adjustCounts(run, run.deleted ? 0 : -length, -length);
    this.index.insertAfter(run, rest);
    this.getLog(replica).assignRun(rest.counter, length, rest);
    return rest;
  }

  /** Turns a range of a visible run into tombstones. */
  markDeleted(run: Run, offset: number, length: number): void {
    const tombstones = this.split(run, offset);
    if (tombstones.length > length) this.split(tombstones, length);
    tombstones.deleted = true;
    this.index.adjustCounts(tombstones, -length, 0);
    this.#joinAround(tombstones);
  }

  /**
   * Joins a run of tombstones with its neighbours where possible, to keep the number of runs low.
   */
  #joinAround(run: Run): void {
    const { runs } = run.leaf!;
    const at = runs.indexOf(run);
    const [before, after] = [runs[at - 1], runs[at + 1]];
    const joined = before && canJoin(before, run) ? this.#join(before, run) : run;
    if (after && canJoin(joined, after)) this.#join(joined, after);
  }

  /** Joins two runs into the longer one, since the other's elements have to be reindexed. */
  #join(first: Run, second: Run): Run {
    const { replica, length } = first;
    if (length >= second.length) {
      this.getLog(replica).assignRun(second.counter, second.length, first);
      first.length += second.length;
      first.hasRightChild = second.hasRightChild;
      this.index.remove(second);
      return first;
    }
    this.getLog(replica).assignRun(first.counter, length, second);
    second.counter = first.counter;
    second.length += length;
    second.parent = first.parent;
    second.side = first.side;
    second.leftOrigin = first.leftOrigin;
    second.hasLeftChild = first.hasLeftChild;
    this.index.remove(first);
    return second;
  }
}

export function getIdAt(run: Run, offset: number): Id {
  return { replica: run.replica, counter: run.counter + offset };
}

/** Whether one run of tombstones goes on in the next. A child behind its parent is a right one. */
function canJoin(first: Run, second: Run): boolean {
  return (
    first.deleted &&
    second.deleted &&
    second.parent !== null &&
    hasIdAt(first, first.length - 1, second.parent) &&
    isContinuation(first, second.replica, second.counter, second.counter + second.timeOffset)
  );
}
