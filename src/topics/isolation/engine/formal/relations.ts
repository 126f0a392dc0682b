/** Binary relation on up to four transactions as a bit matrix: bit 4a + b is the edge a → b. */
export type Relation = number;

export const MAX_TRANSACTIONS = 4;
const ROW_MASK = 0b1111;

export const createEdge = (a: number, b: number): Relation => 1 << (MAX_TRANSACTIONS * a + b);
export const hasEdge = (relation: Relation, a: number, b: number): boolean =>
  (relation & createEdge(a, b)) !== 0;

/** Returns the composition: an edge of `first`, then one of `second`. */
export function compose(first: Relation, second: Relation): Relation {
  let result = 0;
  for (let from = 0; from < MAX_TRANSACTIONS; from++) {
    for (let via = 0; via < MAX_TRANSACTIONS; via++) {
      if (!hasEdge(first, from, via)) continue;
      result |= ((second >> (MAX_TRANSACTIONS * via)) & ROW_MASK) << (MAX_TRANSACTIONS * from);
    }
  }
  return result;
}

export function transitiveClosure(relation: Relation): Relation {
  const upToTwoSteps = relation | compose(relation, relation);
  return upToTwoSteps | compose(upToTwoSteps, upToTwoSteps);
}
