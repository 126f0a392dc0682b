import { type History, INITIAL_WRITER, listWriters } from '../history.ts';
import { compose, createEdge, type Relation, transitiveClosure } from '../relations.ts';

const IDENTITY = 0b1000_0100_0010_0001;

const union = (a: Relation, b: Relation): Relation => a | b;

const reflexiveClosure = (relation: Relation): Relation => relation | IDENTITY;

export const hasSelfLoop = (relation: Relation): boolean => (relation & IDENTITY) !== 0;

export interface Dependencies {
  /** Read dependencies a → b: b reads a's write. */
  readonly wr: Relation;
  /** Write dependencies a → b: b overwrites a's write. */
  readonly ww: Relation;
  /** Anti-dependencies a → b: b overwrites the version that a read. */
  readonly rw: Relation;
}

/**
 * Computes the dependencies, taking the order of transaction IDs as each object's version order.
 */
export function computeDependencies(history: History): Dependencies {
  let [wr, ww, rw] = [0, 0, 0];
  for (const item of history) {
    const writers = listWriters(item);
    for (const [txn, { readsFrom, writes }] of item.entries()) {
      const later = writers.filter((writer) => writer > txn);
      if (writes) for (const writer of later) ww |= createEdge(txn, writer);
      if (readsFrom === null) continue;
      if (readsFrom !== INITIAL_WRITER) wr |= createEdge(readsFrom, txn);
      for (const writer of writers)
        if (writer > readsFrom && writer !== txn) rw |= createEdge(txn, writer);
    }
  }
  return { wr, ww, rw };
}

/** Relations that must be irreflexive, by model ID. */
export const FORBIDDEN_CYCLES: Readonly<
  Record<string, (dependencies: Dependencies) => readonly Relation[]>
> = {
  RA: ({ wr, ww, rw }) => [compose(wr, rw), transitiveClosure(union(wr, ww))],
  CC: ({ wr, ww, rw }) => [compose(transitiveClosure(wr), rw), transitiveClosure(union(wr, ww))],
  PC: ({ wr, ww, rw }) => [transitiveClosure(union(compose(wr, reflexiveClosure(rw)), ww))],
  PSI: ({ wr, ww, rw }) => [compose(transitiveClosure(union(wr, ww)), reflexiveClosure(rw))],
  SI: ({ wr, ww, rw }) => [transitiveClosure(compose(union(wr, ww), reflexiveClosure(rw)))],
  SER: ({ wr, ww, rw }) => [transitiveClosure(union(union(wr, ww), rw))],
};
