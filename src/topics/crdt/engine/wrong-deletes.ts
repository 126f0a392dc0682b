import {
  type Algorithm,
  type Doc,
  type Id,
  type Insert,
  isSameId,
  type ListElement,
  toKey,
} from './algorithm.ts';
import { causalTree } from './plain/index.ts';

/**
 * Three deliberately faulty rules for deleting from a causal tree without a tombstone. None keeps a
 * trace of a deleted element, so each also has to handle an insertion whose parent is missing.
 */

function hasElement(doc: Doc, id: Id | null): boolean {
  return id === null || doc.some((element) => isSameId(element.id, id));
}

/** Reinserts all elements under the parents that `getParent` returns. */
function rebuildTree(doc: Doc, getParent: (element: ListElement) => Id | null): Doc {
  let rebuilt: Doc = [];
  // Parents before their children: a letter is later than what it was typed behind.
  for (const element of doc.toSorted((a, b) => a.time - b.time)) {
    const insert: Insert = { ...element, kind: 'insert', parent: getParent(element) };
    rebuilt = causalTree.integrate(rebuilt, insert).doc;
  }
  return rebuilt;
}

/** A letter whose parent is gone becomes a child of the root. */
function integrateOrphanAtRoot(doc: Doc, insert: Insert) {
  return causalTree.integrate(
    doc,
    hasElement(doc, insert.parent) ? insert : { ...insert, parent: null },
  );
}

/** Deletes an element with its whole subtree, including other authors' insertions. */
export const dropChildren: Algorithm = {
  ...causalTree,
  id: 'drop-children',
  title: 'Delete the children too',
  integrate: (doc, insert) =>
    hasElement(doc, insert.parent) ? causalTree.integrate(doc, insert) : { doc, steps: [] },
  remove(doc, target) {
    const dropped = new Set([toKey(target)]);
    // In preorder a parent comes before its children.
    return doc.filter(({ id, parent }) => {
      if (parent && dropped.has(toKey(parent))) dropped.add(toKey(id));
      return !dropped.has(toKey(id));
    });
  },
};

/**
 * Moves a deleted element's children to the root. Replicas converge, but text jumps to the start.
 */
export const reattachToRoot: Algorithm = {
  ...causalTree,
  id: 'reattach-to-root',
  title: 'Reattach the children to the root',
  integrate: integrateOrphanAtRoot,
  remove(doc, target) {
    const remaining = doc.filter(({ id }) => !isSameId(id, target));
    return rebuildTree(remaining, ({ parent }) => (isSameId(parent, target) ? null : parent));
  },
};

/**
 * Moves a deleted element's children to its parent. Replicas diverge: one that gets the deletion
 * first cannot find that parent when a child arrives.
 */
export const reattachToParent: Algorithm = {
  ...causalTree,
  id: 'reattach-to-parent',
  title: 'Reattach the children to the parent',
  integrate: integrateOrphanAtRoot,
  remove(doc, target) {
    const removed = doc.find(({ id }) => isSameId(id, target));
    if (!removed) return doc;
    const remaining = doc.filter((element) => element !== removed);
    return rebuildTree(remaining, ({ parent }) =>
      isSameId(parent, target) ? removed.parent : parent,
    );
  },
};
