/**
 * Types shared by the five list CRDTs. A document is the ordered list of its elements, tombstones
 * included; everything else, the tree too, is derived from the elements' insertion metadata. All
 * data is plain and immutable.
 */

/** Unique ID of an operation, and of the element that it inserts. IDs order by replica index. */
export interface Id {
  readonly replica: number;
  /** Sequence number among the replica's operations, deletions included, from 1. */
  readonly counter: number;
}

/** Side of its parent on which a tree node is attached. */
export type Side = 'left' | 'right';

/** Neighbours of an insertion when it was generated. `null` is the start or the end of the list. */
export interface Origins {
  /** The visible element before the cursor. */
  readonly leftOrigin: Id | null;
  /** The element that followed the left origin, which may be a tombstone. */
  readonly rightOrigin: Id | null;
}

/** Position that an insertion carries. `null` is the start, the end, or the root. */
export interface InsertPosition extends Origins {
  /** Parent in the tree. List algorithms set it to the left origin and ignore `side`. */
  readonly parent: Id | null;
  readonly side: Side;
}

export interface Insert extends InsertPosition {
  readonly kind: 'insert';
  readonly id: Id;
  /** Lamport timestamp: one more than the highest that its author had seen. */
  readonly time: number;
  /** One grapheme. */
  readonly value: string;
}

export interface Delete {
  readonly kind: 'delete';
  readonly id: Id;
  readonly time: number;
  readonly target: Id;
}

/** Operation that cancels one deletion: the element is visible again unless another remains. */
export interface Restore {
  readonly kind: 'restore';
  readonly id: Id;
  readonly time: number;
  readonly target: Id;
}

export type Operation = Insert | Delete | Restore;

export interface ListElement extends Omit<Insert, 'kind'> {
  /** Whether the element is a tombstone: invisible, but still usable as an origin. */
  readonly deleted: boolean;
  /**
   * Number of deletions in effect; absent if there never was one. Two replicas may delete the same
   * element, and one of them undo that.
   */
  readonly deleteCount?: number;
}

/** Document: all elements in list order, tombstones included. */
export type Doc = readonly ListElement[];

/**
 * Read access to a document, backed by an array or by a structure that is faster for long lists.
 */
export interface ElementList {
  readonly length: number;
  at(index: number): ListElement;
  indexOf(id: Id): number;
}

/** Criterion that decided a comparison between a new element and an existing one. */
export type ComparisonRule =
  /** The higher Lamport timestamp. */
  | 'timestamp'
  /** The index of the author's replica. */
  | 'replica'
  /** The list positions of the right origins. */
  | 'right-origin'
  /** The existing element's left origin precedes the new one's, so it is in another subtree. */
  | 'outside'
  /** The existing element's left origin follows the new one's, so the previous outcome applies. */
  | 'inside';

/**
 * The new element goes before the other one, or after it; `undecided` passes
 * it for now, until something behind it decides.
 */
export type ComparisonOutcome = 'before' | 'after' | 'undecided';

/** One step of an insertion, as a figure shows it. */
export type InsertStep =
  | { readonly kind: 'left-origin'; readonly id: Id | null }
  | { readonly kind: 'right-origin'; readonly id: Id | null }
  | {
      readonly kind: 'choose-side';
      readonly parent: Id | null;
      readonly side: Side;
      /** The left origin's first right child, which forces the left side; `null` if none. */
      readonly existingRightChild: Id | null;
    }
  | { readonly kind: 'attach'; readonly parent: Id | null; readonly side: Side }
  | {
      readonly kind: 'compare';
      readonly with: Id;
      readonly rule: ComparisonRule;
      readonly outcome: ComparisonOutcome;
    }
  /** `index` counts siblings in a tree, and elements in a list. */
  | { readonly kind: 'settle'; readonly index: number }
  | { readonly kind: 'traverse'; readonly order: readonly Id[] };

/** Position chosen for a local insertion, with the steps that led to it. */
export interface Placement {
  readonly position: InsertPosition;
  readonly steps: readonly InsertStep[];
}

/** Document after an insertion, with the steps that placed the element. */
export interface IntegrationResult {
  readonly doc: Doc;
  readonly steps: readonly InsertStep[];
}

/** List CRDT, as pure functions over a document. */
export interface Algorithm {
  readonly id: string;
  readonly title: string;
  /** Whether `parent` and `side` form a tree; false for algorithms that scan a list. */
  readonly isTree: boolean;
  /** Chooses the position of a local insertion after a visible element (`null`: at the start). */
  choosePosition(doc: Doc, after: Id | null): Placement;
  /** Inserts an element. Its origins and its parent must be in the document. */
  integrate(doc: Doc, insert: Insert): IntegrationResult;
  remove(doc: Doc, target: Id): Doc;
}

export function isSameId(a: Id | null, b: Id | null): boolean {
  if (a === null || b === null) return a === b;
  return a.replica === b.replica && a.counter === b.counter;
}

/** Formats an ID as a map key, `replica.counter`; `null` becomes the empty string. */
export function toKey(id: Id | null): string {
  return id === null ? '' : `${id.replica}.${id.counter}`;
}

/** Encodes an ID as a number, a map key that is cheaper than `toKey` in a pass over a document. */
export const toNumericKey = ({ replica, counter }: Id): number => counter * MAX_REPLICAS + replica;
const MAX_REPLICAS = 1024;

/**
 * Indexes of recent hits. Most look-ups are near one of them, but each replica
 * and algorithm has an element at another index.
 */
const recentIndexes = new Array<number>(8).fill(0);
/** Distance from a recent hit beyond which a scan of the whole list is tried instead. */
const NEARBY = 2;

/** Returns an element's index, or -1. */
export function findElementIndex(doc: Doc, { replica, counter }: Id): number {
  const isAt = (index: number): boolean => {
    const id = index >= 0 && index < doc.length ? doc[index]!.id : undefined;
    return id?.counter === counter && id.replica === replica;
  };
  for (let distance = 0; distance <= NEARBY && distance < doc.length; distance += 1) {
    for (let slot = 0; slot < recentIndexes.length; slot += 1) {
      const start = recentIndexes[slot]!;
      const found = isAt(start + distance) ? start + distance : start - distance;
      if (!isAt(found)) continue;
      recentIndexes[slot] = found;
      return found;
    }
  }
  const found = doc.findIndex(({ id }) => id.counter === counter && id.replica === replica);
  if (found >= 0) recentIndexes.copyWithin(1, 0).fill(found, 0, 1);
  return found;
}

/** Returns an element's index. Throws if the element is missing. */
export function getElementIndex(doc: Doc, id: Id): number {
  const index = findElementIndex(doc, id);
  if (index < 0) throw new Error(`There is no element ${toKey(id)} in this document.`);
  return index;
}

export function toElementList(doc: Doc): ElementList {
  return {
    length: doc.length,
    at: (index) => doc[index]!,
    indexOf: (id) => getElementIndex(doc, id),
  };
}

/** Cache of `listVisible`, which is called several times per keystroke on immutable documents. */
const visibleCache = new WeakMap<Doc, readonly ListElement[]>();

export function listVisible(doc: Doc): readonly ListElement[] {
  const elements = visibleCache.get(doc) ?? doc.filter(({ deleted }) => !deleted);
  visibleCache.set(doc, elements);
  return elements;
}

export function getText(doc: Doc): string {
  let text = '';
  for (const { value, deleted } of doc) if (!deleted) text += value;
  return text;
}

export function createElement(insert: Insert): ListElement {
  return {
    id: insert.id,
    time: insert.time,
    value: insert.value,
    leftOrigin: insert.leftOrigin,
    rightOrigin: insert.rightOrigin,
    parent: insert.parent,
    side: insert.side,
    deleted: false,
  };
}

/** Turns an element into a tombstone. */
export const markDeleted = (doc: Doc, target: Id): Doc => adjustDeleteCount(doc, target, 1);

/** Cancels one deletion of an element. */
export const restoreElement = (doc: Doc, target: Id): Doc => adjustDeleteCount(doc, target, -1);

function adjustDeleteCount(doc: Doc, target: Id, delta: number): Doc {
  const index = getElementIndex(doc, target);
  const element = doc[index]!;
  const deleteCount = (element.deleteCount ?? 0) + delta;
  return doc.with(index, { ...element, deleteCount, deleted: deleteCount > 0 });
}

/** Returns the origins of an insertion after an element. Every algorithm records both. */
export function getOrigins(doc: Doc, after: Id | null): Origins {
  const next = doc[after === null ? 0 : getElementIndex(doc, after) + 1];
  return { leftOrigin: after, rightOrigin: next?.id ?? null };
}

/** Counts the visible elements that begin in the first `length` code units of their text. */
export function countVisibleIn(doc: Doc, length: number): number {
  let [count, rest] = [0, length];
  for (const { deleted, value } of doc) {
    if (rest <= 0) break;
    if (deleted) continue;
    count += 1;
    rest -= value.length;
  }
  return count;
}
