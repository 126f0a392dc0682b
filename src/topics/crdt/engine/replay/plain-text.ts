import type {
  Delete,
  Doc,
  ElementList,
  Id,
  Insert,
  InsertPosition,
  Operation,
  Origins,
} from '../algorithm.ts';
import { laterFirst } from '../plain/causal-tree.ts';
import { laterRightOriginFirst } from '../plain/fugue-max.ts';
import {
  chooseFreeSide,
  chooseRightSide,
  lowerIdFirst,
  type SiblingComparator,
  type SideChooser,
} from '../plain/tree.ts';
import type { DeliveryStatus } from '../replica.ts';
import { BlockList, MutableElement } from './block-list.ts';

/** IDs of all algorithms, in the order in which the article introduces them. */
export const ALGORITHM_IDS = [
  'causal-tree',
  'rga',
  'yata',
  'yata-list',
  'fugue',
  'fugue-max',
] as const;

export type AlgorithmId = (typeof ALGORITHM_IDS)[number];

/** Returns the index of an insertion among its siblings. */
type Ranking = (siblings: readonly MutableElement[], list: BlockList, insert: Insert) => number;

const rankBy =
  (compare: SiblingComparator): Ranking =>
  (siblings, list, insert) => {
    let [low, high] = [0, siblings.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (compare(list, insert, siblings[middle]!).outcome === 'before') high = middle;
      else low = middle + 1;
    }
    return low;
  };

/**
 * YATA's scan ends after the last sibling of a lower replica that precedes the right origin. It can
 * stop at an earlier sibling with the same right origin, but that one has passed all those too.
 */
const rankAsYata: Ranking = (siblings, list, { id, rightOrigin }) => {
  const bound = rightOrigin ? siblings.indexOf(list.get(rightOrigin)!) : -1;
  let rank = bound < 0 ? siblings.length : bound;
  while (rank > 0 && siblings[rank - 1]!.id.replica >= id.replica) rank -= 1;
  return rank;
};

/** Rules of an algorithm. The list of RGA or YATA is the preorder of its tree of left origins. */
interface Rules {
  readonly choose: SideChooser;
  readonly rank: Ranking;
  /** Whether the cursor moves right past tombstones before an insertion. */
  readonly skipsTombstones?: true;
}

const RULES: Readonly<Record<AlgorithmId, Rules>> = {
  'causal-tree': { choose: chooseRightSide, rank: rankBy(laterFirst) },
  rga: { choose: chooseRightSide, rank: rankBy(laterFirst) },
  yata: { choose: chooseRightSide, rank: rankAsYata, skipsTombstones: true },
  'yata-list': { choose: chooseRightSide, rank: rankAsYata },
  fugue: { choose: chooseFreeSide, rank: rankBy(lowerIdFirst) },
  'fugue-max': { choose: chooseFreeSide, rank: rankBy(laterRightOriginFirst) },
};

/**
 * Mutable replica with the order and the elements of a plain algorithm. Unlike that, it neither
 * copies nor scans the document, so it can replay a week of typing.
 */
export class PlainText {
  /** Replica that local edits are attributed to; may be reassigned between edits. */
  replica: number;
  readonly #rules: Rules;
  readonly #send: ((operation: Operation) => void) | null;
  readonly #list = new BlockList();
  readonly #versionVector: number[] = [];
  /** The right children of the root. */
  readonly #rootChildren: MutableElement[] = [];
  /** The highest Lamport time seen. */
  clock = 0;

  constructor(
    algorithm: AlgorithmId,
    replica: number,
    send: ((operation: Operation) => void) | null = null,
  ) {
    this.#rules = RULES[algorithm];
    this.replica = replica;
    this.#send = send;
  }

  /** Number of visible elements. */
  get length(): number {
    return this.#list.visibleCount;
  }

  /** The elements, tombstones included, as a view that follows later edits. */
  get list(): ElementList {
    return this.#list;
  }

  /** Inserts text at a valid index, one element per code point, or per item of a list. */
  insert(at: number, text: Iterable<string>): void {
    let after = this.#findLeftOrigin(at);
    for (const value of text) {
      const { id, time } = this.#nextStamp();
      const { leftOrigin, rightOrigin, parent, side } = this.#choosePosition(after);
      const insert: Insert = {
        kind: 'insert',
        id,
        time,
        value,
        leftOrigin,
        rightOrigin,
        parent,
        side,
      };
      this.#applyLocal(insert);
      after = insert.id;
    }
  }

  /** Deletes `count` elements from an index on; the range must be valid. */
  delete(at: number, count: number): void {
    for (let i = 0; i < count; i++) {
      const { id, time } = this.#nextStamp();
      this.#applyLocal({ kind: 'delete', id, time, target: this.#list.getVisible(at).id });
    }
  }

  /** Applies an operation. An `early` one is not buffered: the caller has to retry it later. */
  apply(operation: Operation): DeliveryStatus {
    const { id, time } = operation;
    const seen = this.#versionVector[id.replica] ?? 0;
    if (id.counter <= seen) return 'duplicate';
    if (id.counter > seen + 1 || !this.#hasReferences(operation)) return 'early';
    if (operation.kind === 'insert') this.#integrate(operation);
    else this.#list.markDeleted(this.#list.get(operation.target)!);
    this.#versionVector[id.replica] = id.counter;
    this.clock = Math.max(this.clock, time);
    return 'applied';
  }

  text(): string {
    return this.#list.getText();
  }

  /** Converts a length of the text, in code units, into a visible index. */
  countIn(length: number): number {
    return this.#list.countIn(length);
  }

  /** Every element in list order, as the plain engine of the same name has it. */
  elements(): Doc {
    return this.#list
      .toArray()
      .map(({ id, time, value, leftOrigin, rightOrigin, parent, side, deleted }) => ({
        id,
        time,
        value,
        leftOrigin,
        rightOrigin,
        parent,
        side,
        deleted,
      }));
  }

  #nextStamp(): { readonly id: Id; readonly time: number } {
    const counter = (this.#versionVector[this.replica] ?? 0) + 1;
    return { id: { replica: this.replica, counter }, time: this.clock + 1 };
  }

  #applyLocal(operation: Insert | Delete): void {
    this.apply(operation);
    this.#send?.(operation);
  }

  #hasReferences(operation: Operation): boolean {
    const isPresent = (id: Id | null) => id === null || this.#list.get(id) !== undefined;
    if (operation.kind !== 'insert') return isPresent(operation.target);
    return (
      isPresent(operation.leftOrigin) &&
      isPresent(operation.rightOrigin) &&
      isPresent(operation.parent)
    );
  }

  #findLeftOrigin(at: number): Id | null {
    const list = this.#list;
    if (!this.#rules.skipsTombstones) return at === 0 ? null : list.getVisible(at - 1).id;
    const next = at < list.visibleCount ? list.indexOf(list.getVisible(at).id) : list.length;
    return next === 0 ? null : list.at(next - 1).id;
  }

  #choosePosition(after: Id | null): InsertPosition {
    const list = this.#list;
    const index = after === null ? 0 : list.indexOf(after) + 1;
    const rightOrigin = index < list.length ? list.at(index).id : null;
    const origins: Origins = { leftOrigin: after, rightOrigin };
    const [first = null] = after === null ? this.#rootChildren : list.get(after)!.right;
    return this.#rules.choose(origins, first);
  }

  #integrate(insert: Insert): void {
    const item = new MutableElement(insert);
    const { parent, side } = insert;
    const siblings = parent === null ? this.#rootChildren : this.#list.get(parent)![side];
    const rank = this.#rules.rank(siblings, this.#list, insert);
    this.#list.insert(this.#indexAmong(siblings, rank, insert), item);
    siblings.splice(rank, 0, item);
  }

  /** Returns the list index of a new child: next to a sibling's subtree, or next to the parent. */
  #indexAmong(siblings: readonly MutableElement[], rank: number, { parent, side }: Insert): number {
    const list = this.#list;
    if (side === 'right') {
      if (rank === 0) return parent === null ? 0 : list.indexOf(parent) + 1;
      if (siblings[rank]?.left.length === 0) return list.indexOf(siblings[rank].id);
      let last = siblings[rank - 1]!;
      while (last.right.length > 0) last = last.right.at(-1)!;
      return list.indexOf(last.id) + 1;
    }
    if (rank === siblings.length) return list.indexOf(parent!);
    let first = siblings[rank]!;
    while (first.left.length > 0) first = first.left[0]!;
    return list.indexOf(first.id);
  }
}
