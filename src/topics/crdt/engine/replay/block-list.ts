import {
  countVisibleIn,
  type ElementList,
  type Id,
  type ListElement,
  type Side,
  toKey,
} from '../algorithm.ts';

/** Number of elements above which a block is split. */
const MAX_BLOCK_SIZE = 512;

/** Element of a `BlockList`, whose tombstone flag and children are updated in place. */
export class MutableElement implements ListElement {
  readonly id: Id;
  readonly time: number;
  readonly value: string;
  readonly leftOrigin: Id | null;
  readonly rightOrigin: Id | null;
  readonly parent: Id | null;
  readonly side: Side;
  deleted = false;
  /** Children of each side, in order. */
  readonly left: MutableElement[] = [];
  readonly right: MutableElement[] = [];
  block: Block | null = null;

  constructor(insert: Omit<ListElement, 'deleted'>) {
    this.id = insert.id;
    this.time = insert.time;
    this.value = insert.value;
    this.leftOrigin = insert.leftOrigin;
    this.rightOrigin = insert.rightOrigin;
    this.parent = insert.parent;
    this.side = insert.side;
  }
}

interface Block {
  items: MutableElement[];
  visibleCount: number;
  /** Index in the list of blocks. */
  index: number;
  /** The visible text, until the block changes. */
  text: string | null;
}

function getBlockText(block: Block): string {
  // A string made with `+=` is a rope, which each later `join` would walk again.
  block.text ??= block.items.map(({ deleted, value }) => (deleted ? '' : value)).join('');
  return block.text;
}

/**
 * Element list split into blocks. Edits are mostly local, so every search starts at the block in
 * which the last one ended.
 */
export class BlockList implements ElementList {
  readonly #blocks: Block[] = [{ items: [], visibleCount: 0, index: 0, text: null }];
  readonly #byId: (MutableElement | undefined)[][] = [];
  length = 0;
  visibleCount = 0;
  /** Block of the last search; the next two fields count the elements before it. */
  #cursor = this.#blocks[0]!;
  #totalBefore = 0;
  #visibleBefore = 0;

  at(index: number): MutableElement {
    while (index < this.#totalBefore) this.#stepBack();
    while (index >= this.#totalBefore + this.#cursor.items.length) this.#stepForward();
    return this.#cursor.items[index - this.#totalBefore]!;
  }

  indexOf(id: Id): number {
    const item = this.get(id);
    if (!item) throw new Error(`There is no element ${toKey(id)} in this document.`);
    const block = item.block!;
    while (block.index < this.#cursor.index) this.#stepBack();
    while (block.index > this.#cursor.index) this.#stepForward();
    return this.#totalBefore + block.items.indexOf(item);
  }

  get(id: Id): MutableElement | undefined {
    return this.#byId[id.replica]?.[id.counter];
  }

  /** Returns the element at a visible index, which must exist. */
  getVisible(at: number): MutableElement {
    while (at < this.#visibleBefore) this.#stepBack();
    while (at >= this.#visibleBefore + this.#cursor.visibleCount) this.#stepForward();
    let rest = at - this.#visibleBefore;
    return this.#cursor.items.find((item) => !item.deleted && rest-- === 0)!;
  }

  insert(index: number, item: MutableElement): void {
    while (index < this.#totalBefore) this.#stepBack();
    while (index > this.#totalBefore + this.#cursor.items.length) this.#stepForward();
    const block = this.#cursor;
    block.items.splice(index - this.#totalBefore, 0, item);
    block.visibleCount += 1;
    block.text = null;
    item.block = block;
    this.length += 1;
    this.visibleCount += 1;
    const { replica, counter } = item.id;
    while (this.#byId.length <= replica) this.#byId.push([]);
    this.#byId[replica]![counter] = item;
    if (block.items.length > MAX_BLOCK_SIZE) this.#split(block);
  }

  markDeleted(item: MutableElement): void {
    if (item.deleted) return;
    item.deleted = true;
    item.block!.visibleCount -= 1;
    item.block!.text = null;
    this.visibleCount -= 1;
    if (item.block!.index < this.#cursor.index) this.#visibleBefore -= 1;
  }

  getText(): string {
    return this.#blocks.map(getBlockText).join('');
  }

  /** Counts the visible elements that begin in the first `length` code units of the text. */
  countIn(length: number): number {
    let [count, rest] = [0, length];
    for (const block of this.#blocks) {
      const size = getBlockText(block).length;
      if (rest < size) return count + countVisibleIn(block.items, rest);
      count += block.visibleCount;
      rest -= size;
    }
    return count;
  }

  toArray(): readonly MutableElement[] {
    const all: MutableElement[] = [];
    for (const { items } of this.#blocks) all.push(...items);
    return all;
  }

  #stepBack(): void {
    this.#cursor = this.#blocks[this.#cursor.index - 1]!;
    this.#totalBefore -= this.#cursor.items.length;
    this.#visibleBefore -= this.#cursor.visibleCount;
  }

  #stepForward(): void {
    this.#totalBefore += this.#cursor.items.length;
    this.#visibleBefore += this.#cursor.visibleCount;
    this.#cursor = this.#blocks[this.#cursor.index + 1]!;
  }

  #split(block: Block): void {
    const items = block.items.splice(MAX_BLOCK_SIZE / 2);
    const behind: Block = { items, visibleCount: 0, index: 0, text: null };
    for (const item of items) {
      item.block = behind;
      if (!item.deleted) behind.visibleCount += 1;
    }
    block.visibleCount -= behind.visibleCount;
    this.#blocks.splice(block.index + 1, 0, behind);
    for (let at = block.index + 1; at < this.#blocks.length; at++) this.#blocks[at]!.index = at;
  }
}
