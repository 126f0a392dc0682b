import {
  type History,
  INITIAL_WRITER,
  listPermutations,
  listWriters,
  type ObjectHistory,
  renumberTransactions,
} from './history.ts';
import type { Axiom } from './models.ts';
import { compose, createEdge, hasEdge, type Relation, transitiveClosure } from './relations.ts';

export const readsOnlyFromEarlier = (item: ObjectHistory): boolean =>
  item.every(({ readsFrom }, txn) => readsFrom === null || readsFrom < txn);

/** Yields every visibility relation that is contained in the arbitration order 0, 1, 2, 3. */
export function* enumerateVisibilities(txns: number): Generator<Relation> {
  const pairs = Array.from({ length: txns }, (_, b) =>
    Array.from({ length: b }, (_, a) => createEdge(a, b)),
  ).flat();
  for (let subset = 0; subset < 2 ** pairs.length; subset++) {
    yield pairs.reduce(
      (relation, each, at) => (subset & (1 << at) ? relation | each : relation),
      0,
    );
  }
}

const createSuccessorRelation = (txns: number): Relation =>
  Array.from({ length: txns - 1 }, (_, a) => createEdge(a, a + 1)).reduce(
    (all, each) => all | each,
    0,
  );

/**
 * Whether an axiom holds under the arbitration order 0, 1, 2, 3. NOCONFLICT depends on the objects
 * and passes here.
 */
export function satisfiesAxiom(axiom: Axiom, visibility: Relation, txns: number): boolean {
  const arbitration = transitiveClosure(createSuccessorRelation(txns));
  if (axiom === 'TRANSVIS') return (compose(visibility, visibility) & ~visibility) === 0;
  if (axiom === 'PREFIX') return (compose(arbitration, visibility) & ~visibility) === 0;
  return axiom === 'NOCONFLICT' || visibility === arbitration;
}

export const satisfiesNoConflict = (item: ObjectHistory, visibility: Relation): boolean => {
  const writers = listWriters(item);
  return writers.every((b) => writers.every((a) => a >= b || hasEdge(visibility, a, b)));
};

/** Whether EXT holds: every read returns the last visible write. */
export const satisfiesExt = (item: ObjectHistory, visibility: Relation): boolean =>
  item.every(({ readsFrom }, txn) => {
    if (readsFrom === null) return true;
    return (
      readsFrom ===
      (listWriters(item).findLast((writer) => hasEdge(visibility, writer, txn)) ?? INITIAL_WRITER)
    );
  });

/**
 * Arbitration order (AR) and visibility relation (VIS). `visibility` relates positions in
 * `arbitration`.
 */
export interface AbstractExecution {
  readonly arbitration: readonly number[];
  readonly visibility: Relation;
}

/** Finds an execution of the history that satisfies the axioms; `null` if there is none. */
export function findExecution(
  history: History,
  axioms: readonly Axiom[],
): AbstractExecution | null {
  const txns = history[0]!.length;
  for (const arbitration of listPermutations(Array.from({ length: txns }, (_, txn) => txn))) {
    const positions = arbitration.map((_, txn) => arbitration.indexOf(txn));
    const items = history.map((item) => renumberTransactions(item, positions));
    if (!items.every(readsOnlyFromEarlier)) continue;
    for (const visibility of enumerateVisibilities(txns)) {
      if (!axioms.every((axiom) => satisfiesAxiom(axiom, visibility, txns))) continue;
      if (
        axioms.includes('NOCONFLICT') &&
        !items.every((item) => satisfiesNoConflict(item, visibility))
      )
        continue;
      if (items.every((item) => satisfiesExt(item, visibility))) return { arbitration, visibility };
    }
  }
  return null;
}
