import {
  type Doc,
  getElementIndex,
  type Id,
  isSameId,
  type ListElement,
  toKey,
} from './algorithm.ts';

/** Two elements that should be adjacent by Definition 4 of the Fugue paper, and are not. */
export interface BrokenPair {
  /**
   * Violated condition: 1 is forward non-interleaving (left origins), 2 backward (right origins).
   */
  readonly condition: 1 | 2;
  readonly first: Id;
  readonly second: Id;
  /** Whether Lemma 5 excuses the pair: keeping it adjacent would break a forward pair. */
  readonly unavoidable: boolean;
}

/**
 * Returns the pairs of one list state that break Definition 4 of "The Art of the Fugue" (Weidner
 * and Kleppmann, arXiv 2305.00583v3, section 5). Tombstones count as elements: over visible ones
 * alone no algorithm satisfies it. Pairs that Lemma 5 excuses are marked unavoidable.
 */
export function findBrokenPairs(doc: Doc): readonly BrokenPair[] {
  return [...findBrokenForwardPairs(doc), ...findBrokenBackwardPairs(doc)];
}

export function countAvoidableBrokenPairs(doc: Doc): number {
  return findBrokenPairs(doc).filter(({ unavoidable }) => !unavoidable).length;
}

/**
 * Condition (1): A is the left origin of B, and B is the earliest such element.
 * The start and the end are no elements, so they have no pairs.
 */
function findBrokenForwardPairs(doc: Doc): readonly BrokenPair[] {
  const earliest = new Map<string, number>();
  for (const [index, { leftOrigin }] of doc.entries()) {
    const key = toKey(leftOrigin);
    if (leftOrigin && !earliest.has(key)) earliest.set(key, index);
  }
  const broken: BrokenPair[] = [];
  for (const [index, { id }] of doc.entries()) {
    const follower = earliest.get(toKey(id));
    if (follower !== undefined && follower !== index + 1) {
      broken.push({ condition: 1, first: id, second: doc[follower]!.id, unavoidable: false });
    }
  }
  return broken;
}

/** Condition (2): B is the right origin of A, and A is the latest such element. */
function findBrokenBackwardPairs(doc: Doc): readonly BrokenPair[] {
  const latest = new Map<string, number>();
  for (const [index, { rightOrigin }] of doc.entries()) {
    if (rightOrigin) latest.set(toKey(rightOrigin), index);
  }
  const broken: BrokenPair[] = [];
  for (const [index, b] of doc.entries()) {
    const before = latest.get(toKey(b.id));
    if (before === undefined || before === index - 1) continue;
    const a = doc[before]!;
    const unavoidable = isExcusedByLemma5(doc, a, index);
    broken.push({ condition: 2, first: a.id, second: b.id, unavoidable });
  }
  return broken;
}

/**
 * Lemma 5: A and B have different left origins, and between A's left origin and
 * B stands some C that does not descend from A's left origin by left origins.
 */
function isExcusedByLemma5(doc: Doc, a: ListElement, indexOfB: number): boolean {
  const origin = a.leftOrigin;
  // Every element descends from the start.
  if (origin === null || isSameId(origin, doc[indexOfB]!.leftOrigin)) return false;
  const start = getElementIndex(doc, origin);
  const descendants = new Set([toKey(origin)]);
  const byTime = doc.toSorted((x, y) => x.time - y.time);
  for (const { id, leftOrigin } of byTime) {
    if (descendants.has(toKey(leftOrigin))) descendants.add(toKey(id));
  }
  return doc.slice(start + 1, indexOfB).some(({ id }) => !descendants.has(toKey(id)));
}
