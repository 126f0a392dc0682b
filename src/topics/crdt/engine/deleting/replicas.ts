import {
  type Algorithm,
  type Id,
  type Insert,
  isSameId,
  type ListElement,
  listVisible,
  toKey,
} from '../algorithm.ts';
import { causalTree } from '../plain/index.ts';
import type { Message, Network, Replica } from '../replica.ts';
import { dropChildren, reattachToParent, reattachToRoot } from '../wrong-deletes.ts';
import type { DeleteRule, DeletingState, Jump } from './types.ts';

/** Causal tree for each deletion rule, in display order. Only the first is correct. */
export const ALGORITHM_BY_RULE: Readonly<Record<DeleteRule, Algorithm>> = {
  tombstone: causalTree,
  'drop-children': dropChildren,
  'reattach-to-root': reattachToRoot,
  'reattach-to-parent': reattachToParent,
};

export function toNetwork({ rule, replicas }: DeletingState): Network {
  return { algorithm: ALGORITHM_BY_RULE[rule], replicas };
}

/** Finds an operation in any replica's log. */
export function findMessage({ replicas }: DeletingState, id: Id): Message | null {
  for (const { log } of replicas) {
    const message = log.find(({ operation }) => isSameId(operation.id, id));
    if (message) return message;
  }
  return null;
}

export function getInsert(state: DeletingState, id: Id): Insert {
  const operation = findMessage(state, id)?.operation;
  if (operation?.kind === 'insert') return operation;
  throw new Error(`No letter was typed as ${toKey(id)}.`);
}

export function isVisible({ doc }: Replica, id: Id): boolean {
  return doc.some((element) => isSameId(element.id, id) && !element.deleted);
}

export const hasApplied = ({ versionVector }: Replica, { replica, counter }: Id): boolean =>
  counter <= versionVector[replica]!;

/** Whether the replica has applied all dependencies of a message. */
export const isCausallyReady = ({ versionVector }: Replica, { dependencies }: Message): boolean =>
  dependencies.every((count, r) => count <= versionVector[r]!);

/** Lists the operations that replica `to` has not applied, oldest first. */
export function listUndelivered({ replicas }: DeletingState, to: number): readonly Message[] {
  const undelivered = new Map<string, Message>();
  for (const { log } of replicas) {
    for (const message of log) {
      const { id } = message.operation;
      if (!hasApplied(replicas[to]!, id)) undelivered.set(toKey(id), message);
    }
  }
  return [...undelivered.values()].toSorted(
    (a, b) =>
      a.operation.time - b.operation.time || a.operation.id.replica - b.operation.id.replica,
  );
}

/** Lists elements that are invisible although the log has their insertion and no deletion. */
export function listLostElements({ doc, log }: Replica): readonly Id[] {
  const expected = new Map<string, Id>();
  for (const { operation } of log) {
    if (operation.kind === 'insert') expected.set(toKey(operation.id), operation.id);
  }
  for (const { operation } of log) {
    if (operation.kind === 'delete') expected.delete(toKey(operation.target));
  }
  for (const { id } of listVisible(doc)) expected.delete(toKey(id));
  return [...expected.values()];
}

/** Finds the first two replicas with equal version vectors and different visible elements. */
export function findDivergence({ replicas }: DeletingState): readonly [number, number] | null {
  const visibleKeys = replicas.map(({ doc }) =>
    listVisible(doc)
      .map(({ id }) => toKey(id))
      .join(' '),
  );
  for (let a = 0; a < replicas.length; a++) {
    for (let b = a + 1; b < replicas.length; b++) {
      const same = String(replicas[a]!.versionVector) === String(replicas[b]!.versionVector);
      if (same && visibleKeys[a] !== visibleKeys[b]) return [a, b];
    }
  }
  return null;
}

/** Returns the reordering of surviving elements that a deletion caused; `null` if there is none. */
export function findJump(
  author: number,
  before: Replica,
  after: Replica,
  deleted: Id,
): Jump | null {
  const survivingKeys = new Set(listVisible(after.doc).map(({ id }) => toKey(id)));
  const oldOrder = listVisible(before.doc).filter(({ id }) => survivingKeys.has(toKey(id)));
  const oldKeys = new Set(oldOrder.map(({ id }) => toKey(id)));
  const newOrder = listVisible(after.doc).filter(({ id }) => oldKeys.has(toKey(id)));
  if (newOrder.every(({ id }, i) => isSameId(id, oldOrder[i]!.id))) return null;
  const moved = findReparented(oldOrder, after.doc);
  const letters = newOrder.filter(({ id }) => moved.has(toKey(id)));
  for (const { id } of letters) {
    for (const other of newOrder) {
      if (moved.has(toKey(other.id))) continue;
      const order = (list: readonly ListElement[]) =>
        list.findIndex((e) => isSameId(e.id, id)) < list.findIndex((e) => isSameId(e.id, other.id));
      if (order(newOrder) !== order(oldOrder)) {
        const over = other.id;
        return {
          author,
          letters: letters.map((l) => l.id),
          over,
          before: order(newOrder),
          deleted,
        };
      }
    }
  }
  throw new Error(`Letters of replica ${author} have changed places without another parent.`);
}

/** Returns the keys of elements whose parent has changed, and of their descendants. */
function findReparented(
  oldOrder: readonly ListElement[],
  doc: readonly ListElement[],
): ReadonlySet<string> {
  const parents = new Map(oldOrder.map(({ id, parent }) => [toKey(id), toKey(parent)]));
  const moved = new Set<string>();
  // In preorder a parent comes before its children.
  for (const { id, parent } of doc) {
    const key = toKey(id);
    const other = parents.has(key) && parents.get(key) !== toKey(parent);
    if (other || moved.has(toKey(parent))) moved.add(key);
  }
  return moved;
}
