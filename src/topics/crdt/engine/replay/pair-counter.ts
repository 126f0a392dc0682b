import { type Doc, getElementIndex, type Id, type Insert, isSameId } from '../algorithm.ts';

const NONE = -1;

/**
 * Whether a new element has its two origins as neighbours, as it does unless a concurrent one has
 * the same place. It then forms a pair with each, and breaks no other, so the count cannot rise.
 */
export function liesBetweenOrigins(doc: Doc, { id, leftOrigin, rightOrigin }: Insert): boolean {
  const index = getElementIndex(doc, id);
  return (
    isSameId(doc[index - 1]?.id ?? null, leftOrigin) &&
    isSameId(doc[index + 1]?.id ?? null, rightOrigin)
  );
}

/**
 * Returns a function that equals `countAvoidableBrokenPairs`, for a caller that counts after every
 * insertion. It works on list indexes in arrays that it reuses. No ID's counter may exceed
 * `maxOperations`.
 */
export function createPairCounter(replicas: number, maxOperations: number): (doc: Doc) => number {
  const indexById = new Int32Array(replicas * (maxOperations + 1));
  const getSlot = ({ replica, counter }: Id): number => counter * replicas + replica;
  const getIndex = (id: Id | null): number => (id ? indexById[getSlot(id)]! : NONE);
  /** By index: the left origin, and the first and last element that has this one as an origin. */
  const [leftOrigins, firstFollowers, lastPredecessors] = [0, 1, 2].map(
    () => new Int32Array(maxOperations),
  ) as [Int32Array, Int32Array, Int32Array];

  /** Lemma 5. A left origin precedes its elements, so a subtree ends where one has an earlier one. */
  function isExcused(a: number, b: number): boolean {
    const origin = leftOrigins[a]!;
    if (origin === NONE || origin === leftOrigins[b]) return false;
    for (let i = origin + 1; i < b; i += 1) if (leftOrigins[i]! < origin) return true;
    return false;
  }

  return (doc) => {
    const { length } = doc;
    for (let i = 0; i < length; i += 1) indexById[getSlot(doc[i]!.id)] = i;
    firstFollowers.fill(NONE, 0, length);
    lastPredecessors.fill(NONE, 0, length);
    for (let i = 0; i < length; i += 1) {
      const left = getIndex(doc[i]!.leftOrigin);
      const right = getIndex(doc[i]!.rightOrigin);
      leftOrigins[i] = left;
      if (left !== NONE && firstFollowers[left] === NONE) firstFollowers[left] = i;
      if (right !== NONE) lastPredecessors[right] = i;
    }
    let count = 0;
    for (let i = 0; i < length; i += 1) {
      const follower = firstFollowers[i]!;
      const predecessor = lastPredecessors[i]!;
      if (follower !== NONE && follower !== i + 1) count += 1;
      if (predecessor !== NONE && predecessor !== i - 1 && !isExcused(predecessor, i)) count += 1;
    }
    return count;
  };
}
