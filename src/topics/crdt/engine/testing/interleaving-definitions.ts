import { type Id, type ListElement, toKey } from '../algorithm.ts';
import type { Replica } from '../replica.ts';

/** Returns a test of whether the author of one character had another when typing it. */
function createSeenTest({ log }: Replica): (one: Id, other: Id) => boolean {
  const vectors = new Map(log.map((each) => [toKey(each.operation.id), each.dependencies]));
  return (one, other) => vectors.get(toKey(one))![other.replica]! >= other.counter;
}

/**
 * Interleaving between two authors, defined without origins: a visible character has concurrent visible
 * text on both sides, and no text that both authors had, not even a tombstone, lies in between.
 */
export function splitsPassage(replica: Replica): boolean {
  const hadSeen = createSeenTest(replica);
  const { doc } = replica;
  return doc.some(({ id, deleted }, at) => {
    const isConcurrent = (other: ListElement) => !hadSeen(id, other.id) && !hadSeen(other.id, id);
    const findPassage = (side: readonly ListElement[]) => {
      const end = side.find((other) => !other.deleted && isConcurrent(other));
      return end && { end, gap: side.slice(0, side.indexOf(end)) };
    };
    const left = !deleted && findPassage(doc.slice(0, at).reverse());
    const right = left && findPassage(doc.slice(at + 1));
    if (!left || !right) return false;
    const later = left.end.time > right.end.time ? left.end : right.end;
    return ![...left.gap, ...right.gap].some(
      (other) => hadSeen(id, other.id) && hadSeen(later.id, other.id),
    );
  });
}

/** The definition at `findIntrusion`, without the shortcuts of the engine. */
export function meetsDefinition(replica: Replica): boolean {
  const { doc } = replica;
  const seen = createSeenTest(replica);
  const hadSeen = (one: ListElement, other: ListElement) => seen(one.id, other.id);
  const isConcurrent = (one: ListElement, other: ListElement) =>
    one !== other && !hadSeen(one, other) && !hadSeen(other, one);
  const indexes = new Map(doc.map(({ id }, i) => [toKey(id), i]));
  return doc.some((character, index) => {
    const [left, right] = [character.leftOrigin, character.rightOrigin].map((id) =>
      id ? indexes.get(toKey(id))! : index,
    ) as [number, number];
    const mayLoseRight =
      left < index && doc.slice(index, right).some((each) => isConcurrent(each, doc[left]!));
    const isSplit = (start: number, end: number) =>
      doc.slice(start + 1, end).some((intruder, i) => {
        const counts = (neighbour: ListElement, side: readonly ListElement[]) =>
          !neighbour.deleted ||
          side.some((each, distance) => {
            if (each.deleted || each.id.replica !== neighbour.id.replica) return false;
            const isShared = (other: ListElement) =>
              hadSeen(intruder, other) && (hadSeen(character, other) || hadSeen(each, other));
            const gap = [...side.slice(0, distance), ...doc.slice(start + 1, end)];
            return isConcurrent(each, intruder) && !gap.some(isShared);
          });
        const at = start + 1 + i;
        return (
          !intruder.deleted &&
          [start, end].every((each) => isConcurrent(intruder, doc[each]!)) &&
          counts(doc[start]!, doc.slice(0, at).reverse()) &&
          counts(doc[end]!, doc.slice(at + 1))
        );
      });
    return isSplit(left, index) || (!mayLoseRight && isSplit(index, right));
  });
}
