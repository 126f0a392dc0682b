/**
 * Page of a model of LMDB's B+tree (liblmdb/mdb.c) that reproduces its splits and page counts. All
 * records have the same size.
 */
export interface Page {
  /** The smallest key of each child, or the records. */
  keys: number[];
  /** `null` for a leaf. */
  children: Page[] | null;
  /** The last transaction that changed it. */
  lastTransaction: number;
}

export interface BTree {
  root: Page;
  leafPages: number;
  branchPages: number;
  depth: number;
  /** Bytes of a record in a leaf, and of a child in a branch, each with its pointer. */
  readonly leafNodeBytes: number;
  readonly branchNodeBytes: number;
  /** 0 if values are stored inline in the leaf. */
  readonly overflowPagesPerValue: number;
}

export const PAGE_BYTES = 4096;
/** `PAGEHDRSZ`, which includes a transaction ID since 0.9.90. */
const PAGE_HEADER_BYTES = 24;
const PAGE_CAPACITY_BYTES = PAGE_BYTES - PAGE_HEADER_BYTES;
/** Header of a node, and its pointer at the front of the page. */
const NODE_OVERHEAD_BYTES = 8 + 2;
/** Larger records go to overflow pages (`me_nodemax`): two must fit into a leaf. */
const MAX_NODE_BYTES = 2 * Math.floor(PAGE_CAPACITY_BYTES / 4) - 2;
/**
 * Reference to overflow pages in a leaf: first page, page count and transaction ID (`MDB_ovpage`).
 */
const OVERFLOW_REF_BYTES = 8 + 8 + 8;
/** A page with fewer nodes than this looks for its best split (`keythresh`). */
const SPLIT_KEY_THRESHOLD = PAGE_BYTES >> 7;

const roundUpToEven = (bytes: number): number => bytes + (bytes % 2);
const createLeaf = (): Page => ({ keys: [], children: null, lastTransaction: 0 });

export function createBTree(keyBytes: number, valueBytes: number): BTree {
  const isLarge = 8 + keyBytes + valueBytes > MAX_NODE_BYTES;
  return {
    root: createLeaf(),
    leafPages: 1,
    branchPages: 0,
    depth: 1,
    leafNodeBytes: roundUpToEven(
      NODE_OVERHEAD_BYTES + keyBytes + (isLarge ? OVERFLOW_REF_BYTES : valueBytes),
    ),
    branchNodeBytes: roundUpToEven(NODE_OVERHEAD_BYTES + keyBytes),
    overflowPagesPerValue: isLarge ? Math.ceil((PAGE_HEADER_BYTES + valueBytes) / PAGE_BYTES) : 0,
  };
}

/** Index of the first key that is larger. */
function upperBound(keys: readonly number[], key: number): number {
  let [low, high] = [0, keys.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (keys[middle]! <= key) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Adds or replaces a record, and marks the pages on its path as dirty in a transaction. */
export function put(tree: BTree, key: number, transaction: number): void {
  const right = putInto(tree, tree.root, key, transaction);
  if (!right) return;
  const keys = [tree.root.keys[0]!, right.keys[0]!];
  tree.root = { keys, children: [tree.root, right], lastTransaction: transaction };
  tree.branchPages++;
  tree.depth++;
}

/** Returns the new right sibling if the page was split, else `null`. */
function putInto(tree: BTree, page: Page, key: number, transaction: number): Page | null {
  page.lastTransaction = transaction;
  const at = upperBound(page.keys, key);
  if (!page.children) {
    if (page.keys[at - 1] === key) return null;
    return insert(tree, page, at, key, null, transaction);
  }
  const child = Math.max(0, at - 1);
  const right = putInto(tree, page.children[child]!, key, transaction);
  return right && insert(tree, page, child + 1, right.keys[0]!, right, transaction);
}

/** Bytes of a page's node; the first of a branch has no key, since all smaller ones are below it. */
function nodeBytes(tree: BTree, page: Page, at: number): number {
  if (!page.children) return tree.leafNodeBytes;
  return at === 0 ? NODE_OVERHEAD_BYTES : tree.branchNodeBytes;
}

function insert(
  tree: BTree,
  page: Page,
  at: number,
  key: number,
  child: Page | null,
  transaction: number,
): Page | null {
  const count = page.keys.length;
  const node = page.children ? tree.branchNodeBytes : tree.leafNodeBytes;
  const used = page.children && count > 0 ? NODE_OVERHEAD_BYTES + (count - 1) * node : count * node;
  const split = used + node > PAGE_CAPACITY_BYTES ? findSplitIndex(tree, page, at, node) : null;
  page.keys.splice(at, 0, key);
  page.children?.splice(at, 0, child!);
  if (split === null) return null;
  if (page.children) tree.branchPages++;
  else tree.leafPages++;
  return {
    keys: page.keys.splice(split),
    children: page.children?.splice(split) ?? null,
    lastTransaction: transaction,
  };
}

/**
 * Returns the split point of `mdb_page_split`: the middle, or where large nodes still fit; the end
 * for an append, so that sequential keys fill their pages.
 */
function findSplitIndex(tree: BTree, page: Page, at: number, node: number): number {
  const count = page.keys.length;
  const middle = (count + 1) >> 1;
  if (count >= SPLIT_KEY_THRESHOLD && node <= PAGE_CAPACITY_BYTES / 16 && at < count) return middle;
  const up = at <= middle || at >= count;
  const end = up ? (at >= count ? count : middle + (page.children ? 1 : 2)) : middle - 1;
  const step = up ? 1 : -1;
  let bytes = 0;
  for (let i = up ? 0 : count; i !== end; i += step) {
    bytes += i === at ? node : nodeBytes(tree, page, i < at ? i : i - 1);
    if (bytes > PAGE_CAPACITY_BYTES || i === end - step) return up ? i : i + 1;
  }
  return middle;
}

/** Pages that a transaction changed, each of which is written anew as a whole. */
export function countDirtyPages(page: Page, transaction: number): number {
  if (page.lastTransaction !== transaction) return 0;
  return (
    1 + (page.children?.reduce((sum, each) => sum + countDirtyPages(each, transaction), 0) ?? 0)
  );
}
