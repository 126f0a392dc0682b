import * as v from 'valibot';
import type { CourseContext } from '#core/engine.ts';
import { capitalize, formatCount } from '#core/format.ts';
import { createNumberFormat } from '../../kit/key-formats.ts';
import { createPieceTables } from '../../kit/tables.ts';
import { INITIAL_KEYS, KEYS } from './keys.ts';
import {
  addKey,
  buildTree,
  findOverflow,
  findPath,
  hasKey,
  isLeaf,
  listLeaves,
  listLeavesInRange,
  listPages,
  type Page,
  type Split,
  splitPage,
} from './tree.ts';

/** Number of keys that fit in a page. */
export const CAPACITY = 4;
export const MAX_KEY = 99;
export const KEY_FORMAT = createNumberFormat(1, MAX_KEY);
/** Numbers of leaves and of pages in the file that fit in the picture. */
const MAX_LEAVES = 10;
export const MAX_FILE_PAGES = 22;
/** Two leaves, two branches and a root. */
const MAX_PAGES_PER_INSERT = 5;

export const configSchema = v.strictObject({
  order: v.picklist(['random', 'increasing']),
  isAppendOnly: v.boolean(),
});
export type BTreeConfig = v.InferOutput<typeof configSchema>;

export interface BTreeState {
  readonly config: BTreeConfig;
  readonly root: Page;
  /** Key of the latest lookup or insert. */
  readonly key: number;
  /** Latest split of the latest insert. */
  readonly split: Split | null;
  /** IDs of the pages that the insert in progress has yet to write. */
  readonly dirty: readonly number[];
  /** ID of the page at each position of the file. The last copy of a page is its current one. */
  readonly file: readonly number[];
  /** Positions in the file that the latest step wrote. */
  readonly written: readonly number[];
  /** Number of pages that all inserts have written. */
  readonly pageWrites: number;
  readonly isMeasured: boolean;
  /** Range scan from `key`, with the number of leaves that it has read, until another operation. */
  readonly scan: { readonly to: number; readonly leafCount: number } | null;
}

/** Names of pages. I and O would look like digits. */
const LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';
export const getLetter = (id: number): string => LETTERS[id]!;
const getIds = (pages: readonly Page[]) => pages.map(({ id }) => id);
const getOverflow = ({ root, key }: BTreeState) => findOverflow(root, key, CAPACITY);
const getLeaf = ({ root }: BTreeState, key: number) => findPath(root, key).at(-1)!;
const isFileFull = ({ file }: BTreeState) => file.length + MAX_PAGES_PER_INSERT > MAX_FILE_PAGES;
export const countOldPages = ({ file }: BTreeState): number => file.length - new Set(file).size;

/** Returns a page's role and letter, such as “leaf E”. */
export function namePage(root: Page, page: Page): string {
  const role = isLeaf(page) ? 'leaf' : page.id === root.id ? 'root' : 'branch';
  return `${role} ${getLetter(page.id)}`;
}

/** Pages that are overwritten in place stay in the order of their creation. */
const orderFile = ({ isAppendOnly }: BTreeConfig, ids: readonly number[]) =>
  isAppendOnly ? ids : ids.toSorted((a, b) => a - b);

/** Writes the dirty pages once no page overflows: in place, or at the end with the root last. */
function writeIfDone(state: BTreeState): BTreeState {
  if (getOverflow(state)) return { ...state, written: [] };
  const ids = getIds(listPages(state.root)).filter((id) => state.dirty.includes(id));
  const isAppended = (id: number) => state.config.isAppendOnly || !state.file.includes(id);
  const file = orderFile(state.config, [...state.file, ...ids.filter(isAppended)]);
  return {
    ...state,
    file,
    dirty: [],
    written: ids.map((id) => file.lastIndexOf(id)),
    pageWrites: state.pageWrites + ids.length,
  };
}

function describeSize({ config, root, pageWrites }: BTreeState): string {
  if (config.isAppendOnly)
    return `The inserts appended ${pageWrites} pages, although the tree has only ${listPages(root).length}.`;
  const other = config.order === 'random' ? 'increasing' : 'random';
  const otherLeaves = listLeaves(buildTree(KEYS[other], CAPACITY)).length;
  return `A lookup reads ${findPath(root, 0).length} pages. There are ${listLeaves(root).length} leaves; ${other} keys would need ${otherLeaves}.`;
}

function describeSplit(state: BTreeState): string {
  const { root, left, right, separator, parent } = state.split!;
  if (parent.keys.length === 1)
    return `Key ${separator} moves up into a new root, so the tree grows by one level.`;
  const parentName = namePage(root, parent);
  if (getOverflow(state))
    return `${capitalize(parentName)} must add key ${separator} for the new page, so it overflows too.`;
  if (left.keys.length === CAPACITY)
    return `The last leaf keeps its four smallest keys, and key ${separator} starts new ${namePage(root, right)}.`;
  return `Its larger keys move to new ${namePage(root, right)}. ${capitalize(parentName)} adds key ${separator} and a pointer.`;
}

const hasExampleKeys = (root: Page) =>
  listLeaves(root)
    .flatMap(({ keys }) => keys)
    .join() === KEYS.increasing.join();

/** Returns the leaves that the range scan has read, the keys that it has found, and its next leaf. */
export function observeScan({ root, key, scan }: BTreeState) {
  if (!scan) return null;
  const all = listLeavesInRange(root, key, scan.to);
  const leaves = all.slice(0, scan.leafCount);
  const keys = leaves.flatMap((leaf) => leaf.keys).filter((each) => each >= key && each <= scan.to);
  return { leaves, keys, next: all[scan.leafCount] };
}

function describeScan(state: BTreeState): string {
  const { leaves, keys, next } = observeScan(state)!;
  const found = formatCount(keys.length, 'key');
  const pages = findPath(state.root, state.key).length + leaves.length - 1;
  if (!next) return `It ends with ${found}, after reading ${pages} pages.`;
  return leaves.length === 1
    ? `One search finds the start of that range in ${namePage(state.root, leaves[0]!)}.`
    : `It needs no new search, and has ${found} so far.`;
}

export const SCAN_WIDTH = 40;
export const createRange = (from: number) => ({ from, to: Math.min(MAX_KEY, from + SCAN_WIDTH) });

function getPendingAction(state: BTreeState) {
  if (getOverflow(state)) return { type: 'split' } as const;
  return observeScan(state)?.next ? ({ type: 'nextLeaf' } as const) : null;
}

const refuseOverflow = (state: BTreeState) =>
  getOverflow(state) && 'First split the page that has too many keys.';

const { row, engine } = createPieceTables<BTreeConfig, BTreeState, 'root'>();
const keyField = { key: KEY_FORMAT.schema };
const candidates = () => [10, 40, 70, 99].map((key) => ({ key }));

export const bTreeEngine = engine({
  init(config) {
    const root = buildTree(KEYS[config.order].slice(0, INITIAL_KEYS), CAPACITY);
    const file = orderFile(config, getIds(listPages(root)));
    return {
      config,
      root,
      key: 37,
      split: null,
      scan: null,
      dirty: [],
      file,
      written: [],
      pageWrites: 0,
      isMeasured: false,
    };
  },
  pendingAction: getPendingAction,
  introduction: ({ config }) =>
    `The leaves hold ${INITIAL_KEYS} keys, which arrived in ${config.order} order. A page has room for four keys.`,
  actions: {
    lookUp: row(keyField, {
      candidates,
      refusals: (state) => [refuseOverflow(state)],
      label: (_, { key }) => `A client looks up key ${key}`,
      changes: (_, { key }) => ({ key, split: null, scan: null, written: [] }),
      consequence(state, { key }) {
        const leaf = namePage(state.root, getLeaf(state, key));
        const pages = formatCount(findPath(state.root, key).length, 'page');
        return `The search reads ${pages}, and ${hasKey(state.root, key) ? 'finds' : 'does not find'} the key in ${leaf}.`;
      },
    }),
    scan: row(
      { from: KEY_FORMAT.schema, to: KEY_FORMAT.schema },
      {
        candidates: () => [createRange(50)],
        refusals: (state, { from, to }) => [
          refuseOverflow(state),
          from > to && 'The range is empty.',
          state.config.isAppendOnly && 'An append-only tree has no links between its leaves.',
        ],
        label: (_, { from, to }) => `A client scans keys ${from} to ${to}`,
        changes: (_, { from, to }) => ({
          key: from,
          scan: { to, leafCount: 1 },
          split: null,
          written: [],
        }),
        consequence: describeScan,
      },
    ),
    nextLeaf: {
      refusals: (state) => [!observeScan(state)?.next && 'No range scan is in progress.'],
      label(state) {
        const next = observeScan(state)?.next;
        return `The scan follows the link to ${next ? namePage(state.root, next) : 'the next leaf'}`;
      },
      changes: ({ scan }) => ({ scan: { to: scan!.to, leafCount: scan!.leafCount + 1 } }),
      consequence: describeScan,
    },
    insert: row(keyField, {
      candidates,
      refusals: (state, { key }) => [
        refuseOverflow(state),
        hasKey(state.root, key) && `The tree already has key ${key}.`,
        isFileFull(state) && 'First compact the file, to remove its old pages.',
        listLeaves(state.root).length === MAX_LEAVES &&
          getLeaf(state, key).keys.length === CAPACITY &&
          'The figure has no room for another leaf.',
      ],
      label: (_, { key }) => `A client inserts key ${key}`,
      changes(state, { key }) {
        const path = getIds(findPath(state.root, key));
        // An appended page has a new position, so every page above it must be written too.
        const dirty = state.config.isAppendOnly ? path : path.slice(-1);
        return writeIfDone({
          ...state,
          root: addKey(state.root, key),
          key,
          split: null,
          scan: null,
          dirty,
        });
      },
      consequence(state, { key }) {
        const leaf = namePage(state.root, getLeaf(state, key));
        if (getOverflow(state))
          return `${capitalize(leaf)} overflows, because a page has room for only four keys.`;
        return state.config.isAppendOnly
          ? `The database appends new copies of ${leaf} and of each page above it.`
          : `${capitalize(leaf)} had room, so the database overwrites only that page.`;
      },
    }),
    split: {
      refusals: (state) => [!getOverflow(state) && 'No page has too many keys.'],
      label(state) {
        const page = getOverflow(state);
        return `${page ? capitalize(namePage(state.root, page)) : 'A page'} splits`;
      },
      changes(state) {
        const split = splitPage(state.root, getOverflow(state)!);
        const dirty = [...state.dirty, ...getIds([split.right, split.parent])];
        return writeIfDone({ ...state, root: split.root, split, dirty });
      },
      consequence: describeSplit,
      kind: ({ split }) => (split!.parent.keys.length === 1 ? 'root' : null),
    },
    compact: {
      refusals: (state) => [
        refuseOverflow(state),
        countOldPages(state) === 0 && 'The file has no old pages.',
      ],
      label: () => 'The database compacts the file',
      changes({ root }) {
        const file = getIds(listPages(root));
        return { file, split: null, scan: null, written: [...file.keys()] };
      },
      consequence: ({ file }) =>
        `It copies the ${file.length} current pages to a new file, and deletes the old file.`,
    },
    measure: {
      refusals: ({ root, dirty }) => [
        (dirty.length > 0 || !hasExampleKeys(root)) &&
          'The comparison needs exactly the 20 keys of the example.',
      ],
      label: () => 'An operator checks the index',
      changes: () => ({ isMeasured: true, split: null, scan: null, written: [] }),
      consequence: describeSize,
    },
  },
  events: {
    split: { mark: ['page split', 'active'] },
    root: { mark: ['new root', 'accent'] },
    compact: { mark: ['compaction', 'fresh'] },
  },
});

/** Looks up one key, inserts the remaining keys for as long as they fit, and measures the tree. */
export function bTreeCourse(state: BTreeState, { actionCount }: CourseContext) {
  if (actionCount === 0) return { type: 'lookUp', key: state.key } as const;
  const pending = getPendingAction(state);
  if (pending) return pending;
  const key = KEYS[state.config.order].find((each) => !hasKey(state.root, each));
  if (key && isFileFull(state)) return { type: 'compact' } as const;
  if (!key && state.isMeasured) return null;
  const action = key ? ({ type: 'insert', key } as const) : ({ type: 'measure' } as const);
  return bTreeEngine.refusalReason(state, action) ? null : action;
}
