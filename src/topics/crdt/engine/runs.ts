import {
  type Algorithm,
  createElement,
  type Delete,
  type Doc,
  getElementIndex,
  type Id,
  type Insert,
  isSameId,
  markDeleted,
  type Operation,
  type Restore,
  restoreElement,
} from './algorithm.ts';

/**
 * Applies operations in order, in batches. Consecutive insertions are spliced in together, since
 * nothing can have been inserted between them yet; consecutive deletions and restores take one
 * copy of the list.
 */
export function applyAll(algorithm: Algorithm, doc: Doc, operations: readonly Operation[]): Doc {
  // Without tombstones, an element can be dropped that the next insertion refers to.
  const canBatch = algorithm.remove === markDeleted;
  let after = doc;
  for (let at = 0; at < operations.length;) {
    const first = operations[at]!;
    let end = at + 1;
    while (
      canBatch &&
      end < operations.length &&
      continuesBatch(operations[end - 1]!, operations[end]!)
    ) {
      end += 1;
    }
    after =
      first.kind === 'insert'
        ? applyInserts(algorithm, after, operations.slice(at, end) as readonly Insert[])
        : applyDeletesAndRestores(
            algorithm,
            after,
            operations.slice(at, end) as readonly (Delete | Restore)[],
          );
    at = end;
  }
  return after;
}

/** Whether an operation continues the run of insertions, or of deletions, of the one before it. */
export function continuesBatch(before: Operation, next: Operation): boolean {
  if (next.kind !== 'insert') return before.kind !== 'insert';
  const { parent, side, leftOrigin } = next;
  return (
    before.kind === 'insert' &&
    side === 'right' &&
    isSameId(parent, before.id) &&
    isSameId(leftOrigin, before.id)
  );
}

function applyInserts(algorithm: Algorithm, doc: Doc, [first, ...rest]: readonly Insert[]): Doc {
  const placed = algorithm.integrate(doc, first!).doc;
  if (rest.length === 0) return placed;
  return placed.toSpliced(getElementIndex(placed, first!.id) + 1, 0, ...rest.map(createElement));
}

function applyDeletesAndRestores(
  algorithm: Algorithm,
  doc: Doc,
  operations: readonly (Delete | Restore)[],
): Doc {
  if (operations.length === 1) {
    const { kind, target } = operations[0]!;
    return kind === 'delete' ? algorithm.remove(doc, target) : restoreElement(doc, target);
  }
  const after = [...doc];
  for (const { kind, target } of operations) {
    const index = getElementIndex(doc, target);
    const deleteCount = (after[index]!.deleteCount ?? 0) + (kind === 'delete' ? 1 : -1);
    // Spreading the element would be several times slower.
    const { id, time, value, leftOrigin, rightOrigin, parent, side } = after[index]!;
    const deleted = deleteCount > 0;
    after[index] = { id, time, value, leftOrigin, rightOrigin, parent, side, deleted, deleteCount };
  }
  return after;
}

/**
 * Creates the operations for consecutive graphemes after a visible element (`null`: at the start).
 */
export function createInserts(
  algorithm: Algorithm,
  doc: Doc,
  after: Id | null,
  characters: readonly string[],
  { id, time }: Pick<Insert, 'id' | 'time'>,
): readonly Insert[] {
  const { position } = algorithm.choosePosition(doc, after);
  return characters.map((value, i): Insert => {
    if (i === 0) return { kind: 'insert', id, time, value, ...position };
    const before = { replica: id.replica, counter: id.counter + i - 1 };
    const { rightOrigin } = position;
    return {
      kind: 'insert',
      id: { replica: id.replica, counter: id.counter + i },
      time: time + i,
      value,
      leftOrigin: before,
      rightOrigin,
      parent: before,
      side: 'right',
    };
  });
}
