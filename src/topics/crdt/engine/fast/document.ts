import { type Id, type ListElement, toKey } from '../algorithm.ts';
import type { DeliveryStatus } from '../replica.ts';
import { ElementStore, getIdAt } from './element-store.ts';
import type { FastAlgorithm } from './fast-algorithm.ts';
import { deriveLeftOrigin } from './fugue.ts';
import type { DeleteRun, InsertRun, RunOperation } from './operations.ts';
import { countCodePoints } from './replica-log.ts';
import { hasIdAt, isContinuation, Run } from './run.ts';

/** Element as in the plain algorithms, without the right origin, which no fast algorithm needs. */
export type FastElement = Omit<ListElement, 'rightOrigin'>;

/**
 * Mutable, run-length encoded replica for long texts. Its elements, order, IDs and timestamps equal
 * those of the plain algorithm of the same name. Indexes count code points of the visible text.
 */
export class FastText {
  readonly algorithm: FastAlgorithm;
  /** Replica that local edits are attributed to; may be reassigned between edits. */
  replica: number;
  readonly store = new ElementStore();
  /** The highest Lamport time seen. */
  clock = 0;
  /** Callback that receives each local operation, for delivery to other replicas. */
  readonly #send: ((operation: RunOperation) => void) | null;
  /** Look-up cache: the run used last; `#recentStart` is the index of its first element. */
  #recent: Run | null = null;
  #recentStart = 0;
  #offset = 0;

  constructor(
    algorithm: FastAlgorithm,
    replica: number,
    send: ((operation: RunOperation) => void) | null = null,
  ) {
    this.algorithm = algorithm;
    this.replica = replica;
    this.#send = send;
    this.store.getLog(replica);
  }

  /** Number of visible elements. */
  get length(): number {
    return this.store.index.visibleCount;
  }

  /** Number of elements, tombstones included. */
  get totalLength(): number {
    return this.store.index.totalCount;
  }

  /** Returns the number of a replica's operations that have been applied here. */
  countOperations(replica: number): number {
    return replica < this.store.replicaCount ? this.store.getLog(replica).operationCount : 0;
  }

  /** Inserts text at an index. Throws a `RangeError` if the index is out of range. */
  insert(at: number, text: string): void {
    if (!(Number.isInteger(at) && at >= 0 && at <= this.length)) {
      throw new RangeError(
        `Nothing can be inserted at ${at}: the text has ${this.length} characters.`,
      );
    }
    const count = countCodePoints(text);
    if (count === 0) return;
    const { store, algorithm, replica } = this;
    const id = { replica, counter: store.getLog(replica).operationCount + 1 };
    const time = this.clock + 1;
    this.clock += count;
    const run = at === 0 ? null : this.#find(at - 1);
    const offset = run ? this.#offset : -1;
    const isNext = run !== null && offset === run.length - 1;
    if (isNext && isContinuation(run, replica, id.counter, time) && algorithm.canExtend(run)) {
      const parent = this.#send && getIdAt(run, offset);
      this.#extendRun(run, text, count);
      this.#send?.({ kind: 'insert', id, time, parent, side: 'right', text });
      return;
    }
    const position = algorithm.choosePosition(store, run, offset);
    if (run && !isNext) store.split(run, offset + 1);
    const insert: InsertRun = { kind: 'insert', id, time, ...position, text };
    this.#recent = this.#addRun(run, insert, count, run && getIdAt(run, offset));
    this.#recentStart = at;
    this.#send?.(insert);
  }

  /** Deletes `count` elements from an index on. Throws a `RangeError` if they are out of range. */
  delete(at: number, count: number): void {
    const { length } = this;
    if (!(Number.isInteger(at) && Number.isInteger(count) && at >= 0 && count >= 0)) {
      throw new RangeError(`${count} characters cannot be deleted at ${at}.`);
    }
    if (at + count > length) {
      throw new RangeError(
        `${count} characters cannot be deleted at ${at}: the text has ${length}.`,
      );
    }
    for (let rest = count; rest > 0;) rest -= this.#deleteWithinRun(at, rest);
  }

  /** Deletes up to `maxLength` elements within one run, and returns their number. */
  #deleteWithinRun(at: number, maxLength: number): number {
    const { store, replica } = this;
    const run = this.#find(at);
    const offset = this.#offset;
    const length = Math.min(maxLength, run.length - offset);
    const log = store.getLog(replica);
    if (this.#send !== null) {
      const id = { replica, counter: log.operationCount + 1 };
      const target = getIdAt(run, offset);
      this.#send({ kind: 'delete', id, time: this.clock + 1, target, length });
    }
    log.skipOperations(length);
    this.clock += length;
    store.markDeleted(run, offset, length);
    return length;
  }

  /**
   * Applies a remote operation. An `early` one is not buffered: the caller has to retry it later.
   */
  apply(operation: RunOperation): DeliveryStatus {
    const { store } = this;
    const { id, time } = operation;
    const length = operation.kind === 'insert' ? countCodePoints(operation.text) : operation.length;
    const log = store.getLog(id.replica);
    if (id.counter + length <= log.operationCount + 1) return 'duplicate';
    if (id.counter > log.operationCount + 1 || !this.#hasReferences(operation)) return 'early';
    if (id.counter <= log.operationCount) {
      throw new Error(`Operation ${toKey(id)} comes in other pieces than before.`);
    }
    this.#recent = null;
    if (operation.kind === 'insert') this.#integrate(operation, length);
    else {
      log.skipOperations(length);
      this.#applyDelete(operation);
    }
    this.clock = Math.max(this.clock, time + length - 1);
    return 'applied';
  }

  /** Whether all elements that an operation refers to are present. */
  #hasReferences(operation: RunOperation): boolean {
    const { store } = this;
    if (operation.kind === 'insert') {
      return operation.parent === null || store.findRun(operation.parent) !== null;
    }
    const { target, length } = operation;
    for (let i = 0; i < length;) {
      const run = store.findRun({ replica: target.replica, counter: target.counter + i });
      if (run === null) return false;
      i = run.counter + run.length - target.counter;
    }
    return true;
  }

  #integrate(insert: InsertRun, count: number): void {
    const { id, time, parent, side, text } = insert;
    const origin = deriveLeftOrigin(this.store, insert);
    const run = this.algorithm.findPredecessor(this.store, insert);
    const grows =
      run !== null &&
      !run.deleted &&
      side === 'right' &&
      parent !== null &&
      hasIdAt(run, run.length - 1, parent) &&
      isContinuation(run, id.replica, id.counter, time);
    if (grows) this.#extendRun(run, text, count);
    else this.#addRun(run, insert, count, origin);
  }

  #applyDelete({ target, length }: DeleteRun): void {
    const { store } = this;
    const end = target.counter + length;
    for (let counter = target.counter; counter < end;) {
      const run = store.findRun({ replica: target.replica, counter })!;
      const offset = counter - run.counter;
      const count = Math.min(end - counter, run.length - offset);
      counter += count;
      if (!run.deleted) store.markDeleted(run, offset, count);
    }
  }

  #extendRun(run: Run, text: string, count: number): void {
    const { store } = this;
    run.length += count;
    run.hasRightChild = false;
    store.index.adjustCounts(run, count, count);
    store.getLog(run.replica).recordInsertions(text, run);
  }

  #addRun(before: Run | null, insert: InsertRun, count: number, leftOrigin: Id | null): Run {
    const { store } = this;
    const { id, time, parent, side, text } = insert;
    const { replica, counter } = id;
    const run = new Run(replica, counter, count, time - counter, parent, side, leftOrigin);
    store.index.insertAfter(before, run);
    store.getLog(replica).recordInsertions(text, run);
    this.algorithm.onAttached(store, run);
    return run;
  }

  /** Returns the run with the visible element at an index, and stores its offset in `#offset`. */
  #find(at: number): Run {
    const recent = this.#recent;
    if (recent !== null && !recent.deleted) {
      const offset = at - this.#recentStart;
      if (offset >= 0 && offset < recent.length) {
        this.#offset = offset;
        return recent;
      }
    }
    const { index } = this.store;
    const run = index.find(at);
    this.#offset = index.offset;
    this.#recent = run;
    this.#recentStart = at - index.offset;
    return run;
  }

  /** Returns the ID of the element before an index, as a stable cursor; `null` is the start. */
  getAnchor(at: number): Id | null {
    return at === 0 ? null : getIdAt(this.#find(at - 1), this.#offset);
  }

  /** Returns the visible index after an anchor element, which may be a tombstone. */
  resolveAnchor(anchor: Id | null): number {
    const run = anchor && this.store.findRun(anchor);
    if (!run) return 0;
    const within = run.deleted ? 0 : anchor.counter - run.counter + 1;
    return this.store.index.countVisibleBefore(run) + within;
  }

  text(): string {
    return this.slice(0, this.length);
  }

  /** Returns the visible text from `from` up to but excluding `to`; both are clamped. */
  slice(from: number, to: number): string {
    const { store } = this;
    const end = Math.min(to, this.length);
    const parts: string[] = [];
    let at = Math.max(0, from);
    if (at >= end) return '';
    let run: Run | null = this.#find(at);
    let offset = this.#offset;
    while (run !== null && at < end) {
      if (!run.deleted) {
        const length = Math.min(run.length - offset, end - at);
        parts.push(store.getLog(run.replica).getText(run.counter + offset, length));
        at += length;
      }
      offset = 0;
      run = store.index.next(run);
    }
    return parts.join('');
  }

  /** Yields every element in list order, tombstones included. */
  *elements(): Generator<FastElement, void, void> {
    for (const run of this.store.index) {
      const log = this.store.getLog(run.replica);
      for (let i = 0; i < run.length; i++) {
        const before: Id | null = i === 0 ? null : getIdAt(run, i - 1);
        const id = getIdAt(run, i);
        yield {
          id,
          time: id.counter + run.timeOffset,
          value: log.getText(id.counter, 1),
          leftOrigin: before ?? run.leftOrigin,
          parent: before ?? run.parent,
          side: i === 0 ? run.side : 'right',
          deleted: run.deleted,
        };
      }
    }
  }
}
