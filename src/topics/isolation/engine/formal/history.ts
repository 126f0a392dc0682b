/** Pseudo transaction ID of the writer of initial values. */
export const INITIAL_WRITER = -1;

/** One transaction's access to one object: an optional read, then an optional write. */
export interface Access {
  /** ID of the transaction whose write is read; `null` without a read. */
  readonly readsFrom: number | null;
  readonly writes: boolean;
}

/** Accesses to one object, indexed by transaction. */
export type ObjectHistory = readonly Access[];

/** Reads and writes of a set of transactions, per object, without an order of the transactions. */
export type History = readonly ObjectHistory[];

export const listWriters = (item: ObjectHistory): readonly number[] =>
  item.flatMap(({ writes }, txn) => (writes ? [txn] : []));

/** Returns a copy in which transaction `i` has the ID `newIds[i]`. */
export function renumberTransactions(
  item: ObjectHistory,
  newIds: readonly number[],
): ObjectHistory {
  const result: Access[] = [];
  for (const [txn, { readsFrom, writes }] of item.entries()) {
    const source =
      readsFrom === null || readsFrom === INITIAL_WRITER ? readsFrom : newIds[readsFrom]!;
    result[newIds[txn]!] = { readsFrom: source, writes };
  }
  return result;
}

export const listPermutations = (values: readonly number[]): readonly (readonly number[])[] =>
  values.length === 0
    ? [[]]
    : values.flatMap((first) =>
        listPermutations(values.filter((each) => each !== first)).map((rest) => [first, ...rest]),
      );
