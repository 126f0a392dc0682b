import { bisector } from 'd3-array';
import { type Doc, isSameId, type ListElement, listVisible, toKey } from './algorithm.ts';
import type { Message, Replica, VersionVector } from './replica.ts';
import { getStructure } from './structure.ts';

export interface InterleavingStats {
  /** Number of adjacent pairs with different authors. */
  readonly switches: number;
  /** Switches if every author had one contiguous block. */
  readonly minSwitches: number;
  /** Switches in the most interleaved order of these elements. */
  readonly maxSwitches: number;
  /** `switches` scaled from 0 (the minimum) to 1 (the maximum). */
  readonly score: number;
}

/** Counts changes of author among elements in list order. */
export function measureInterleaving(elements: readonly ListElement[]): InterleavingStats {
  const counts = new Map<number, number>();
  let blocks = 0;
  for (let from = 0, to = 0; from < elements.length; from = to) {
    const { replica } = elements[from]!.id;
    while (elements[to]?.id.replica === replica) to += 1;
    counts.set(replica, (counts.get(replica) ?? 0) + to - from);
    blocks += 1;
  }
  const switches = Math.max(0, blocks - 1);
  const minSwitches = Math.max(0, counts.size - 1);
  // Every letter that is not of the commonest author can break that author's block once.
  const others = elements.length - Math.max(0, ...counts.values());
  const maxSwitches = Math.max(0, Math.min(elements.length - 1, 2 * others));
  const score =
    maxSwitches === minSwitches ? 0 : (switches - minSwitches) / (maxSwitches - minSwitches);
  return { switches, minSwitches, maxSwitches, score };
}

/** Lists the visible elements whose insertion is concurrent with one of another replica. */
export function listConcurrentElements(doc: Doc, log: readonly Message[]): readonly ListElement[] {
  const inserts = log.filter(({ operation }) => operation.kind === 'insert');
  const byAuthor = Map.groupBy(inserts, ({ operation }) => operation.id.replica);
  const byCounter = bisector(({ operation }: Message) => operation.id.counter);
  const contested = new Set<string>();
  for (const { operation, dependencies } of inserts) {
    const { id } = operation;
    for (const [author, others] of byAuthor) {
      // If the first insertion that this one does not depend on has seen it, all later ones have.
      const first = others[byCounter.right(others, dependencies[author]!)];
      if (author !== id.replica && first && first.dependencies[id.replica]! < id.counter)
        contested.add(toKey(id));
    }
  }
  return listVisible(doc).filter(({ id }) => contested.has(toKey(id)));
}

/** Concurrent text that a merge has put inside a passage. */
export interface Intrusion {
  /** The characters of the passage on both sides of it. */
  readonly neighbours: readonly [ListElement, ListElement];
  /** The visible elements from the first to the last concurrent one between these two. */
  readonly elements: readonly ListElement[];
}

const intrusions = new WeakMap<Doc, Intrusion | null>();

/**
 * Finds the first place at which a replica's text is interleaved; `null` if there is none.
 *
 * A character and each of its two origins are neighbours: its author saw them side by side. A text is
 * interleaved if a visible character lies between two neighbours, and is concurrent with both.
 *
 * - Text that is typed after a merge is concurrent with nothing, so it changes no verdict.
 * - A deleted neighbour counts as long as its passage has visible text on that side. The passage is
 *   its author's text that is concurrent with the intruding character, up to the nearest text that
 *   both authors had when they typed, including text that its author received later. A deletion can
 *   therefore end an interleaving, but cannot cause one.
 * - A character may lose its right origin to text that is concurrent with its left origin, because it
 *   can then stay next to only one of the two (Lemma 5 of "The Art of the Fugue").
 */
export function findIntrusion(replica: Replica): Intrusion | null {
  if (!intrusions.has(replica.doc))
    intrusions.set(replica.doc, hasConcurrentInserts(replica) ? searchIntrusion(replica) : null);
  return intrusions.get(replica.doc)!;
}

/** The causal order of a replica's elements. */
interface Causality {
  /** Whether the author of `one` had `other` when typing. */
  hadSeen(one: ListElement, other: ListElement): boolean;
  isConcurrent(one: ListElement, other: ListElement): boolean;
  /** Whether `next` is its author's next operation after `one`, with nothing received in between. */
  isTypedNext(one: ListElement, next: ListElement): boolean;
}

function getCausality({ log, versionVector }: Replica): Causality {
  const seenBy = versionVector.map((): VersionVector[] => []);
  for (const { operation, dependencies } of log) seenBy[operation.id.replica]!.push(dependencies);
  const getSeen = ({ id }: ListElement) => seenBy[id.replica]![id.counter - 1]!;
  const hadSeen = (one: ListElement, { id }: ListElement) =>
    getSeen(one)[id.replica]! >= id.counter;
  const countSeen = (element: ListElement): number => {
    let sum = 0;
    for (const count of getSeen(element)) sum += count;
    return sum;
  };
  return {
    hadSeen,
    isConcurrent: (one, other) => one !== other && !hadSeen(one, other) && !hadSeen(other, one),
    isTypedNext: (one, next) =>
      one.id.replica === next.id.replica && countSeen(next) === countSeen(one) + 1,
  };
}

/** Finds the first two adjacent characters that different authors have inserted concurrently. */
export function findConcurrentNeighbours(replica: Replica): Intrusion['neighbours'] | null {
  const visible = listVisible(replica.doc);
  const { isConcurrent } = getCausality(replica);
  const at = visible.findIndex((each, i) => i > 0 && isConcurrent(visible[i - 1]!, each));
  return at < 0 ? null : [visible[at - 1]!, visible[at]!];
}

/** Lists the visible text between two indexes, from its first to its last character that is concurrent with both. */
export function listIntruding(replica: Replica, start: number, end: number): Doc {
  const { doc } = replica;
  const { isConcurrent } = getCausality(replica);
  const between = listVisible(doc.slice(start + 1, end));
  const isIntruder = (each: ListElement) =>
    isConcurrent(each, doc[start]!) && isConcurrent(each, doc[end]!);
  return between.slice(between.findIndex(isIntruder), between.findLastIndex(isIntruder) + 1);
}

function searchIntrusion(replica: Replica): Intrusion | null {
  const { doc } = replica;
  const { indexOf } = getStructure(doc);
  const causality = getCausality(replica);
  for (const [index, { leftOrigin, rightOrigin }] of doc.entries()) {
    const [left, right] = [indexOf(leftOrigin), indexOf(rightOrigin)];
    const origin = doc[left];
    // The characters of a run share a right origin, so the first stands for all.
    const isBound =
      right > index + 1 &&
      !(origin && isSameId(origin.rightOrigin, rightOrigin)) &&
      !(origin && doc.slice(index, right).some((each) => !causality.hadSeen(each, origin)));
    const split =
      (origin && left < index - 1 && findSplit(doc, causality, left, index)) ||
      (isBound && findSplit(doc, causality, index, right));
    if (!split) continue;
    const [start, end] = split;
    return { neighbours: [doc[start]!, doc[end]!], elements: listIntruding(replica, start, end) };
  }
  return null;
}

/**
 * Finds a character that intrudes between the neighbours at two indexes, and returns the indexes of
 * their passage's nearest visible characters on both sides of it.
 */
function findSplit(
  doc: Doc,
  { hadSeen, isConcurrent, isTypedNext }: Causality,
  start: number,
  end: number,
): readonly [number, number] | null {
  const [first, last] = [doc[start]!, doc[end]!];
  const later = first.time > last.time ? first : last;
  for (let at = start + 1; at < end; at += 1) {
    const [intruder, next] = [doc[at]!, doc[at + 1]!];
    if (intruder.deleted || !isConcurrent(intruder, first) || !isConcurrent(intruder, last))
      continue;
    // The last character of a run stands for all, which keeps the search linear in long pastes.
    if (!next.deleted && isTypedNext(intruder, next)) continue;
    const findPassage = ({ id }: ListElement, step: number): number | null => {
      const known = doc.slice(start + 1, end).filter((each) => hadSeen(intruder, each));
      for (let i = at + step; doc[i]; i += step) {
        const each = doc[i]!;
        // A passage ends at text that both authors had.
        if (hadSeen(intruder, each)) {
          if (hadSeen(later, each)) return null;
          known.push(each);
        }
        if (each.deleted || each.id.replica !== id.replica || !isConcurrent(each, intruder))
          continue;
        // Its author may have received such text after typing the neighbours.
        if (!known.some((other) => hadSeen(each, other))) return i;
      }
      return null;
    };
    const [before, after] = [findPassage(first, -1), findPassage(last, 1)];
    if (before !== null && after !== null) return [before, after];
  }
  return null;
}

/** Whether a replica has applied two concurrent insertions. */
export function hasConcurrentInserts({ log, versionVector }: Replica): boolean {
  const latest = versionVector.map(() => 0);
  return log.some(({ operation: { kind, id }, dependencies }) => {
    if (kind !== 'insert') return false;
    latest[id.replica] = id.counter;
    return latest.some((counter, r) => r !== id.replica && dependencies[r]! < counter);
  });
}
