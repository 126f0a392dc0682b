/** Lists all permutations of 0 to n - 1. */
export function listPermutations(n: number): readonly (readonly number[])[] {
  if (n === 0) return [[]];
  return listPermutations(n - 1).flatMap((shorter) =>
    Array.from({ length: n }, (_, at) => shorter.toSpliced(at, 0, n - 1)),
  );
}

/** Compares packed states lexicographically. The least of all symmetric states is canonical. */
export function isLessThan(one: Int32Array, other: Int32Array): boolean {
  for (let i = 0; i < one.length; i += 1) {
    if (one[i] !== other[i]) return one[i]! < other[i]!;
  }
  return false;
}
