/** Runs a plain merge sort, which halves its input without looking for runs. */
export function mergeSort(values: readonly number[]): { sorted: number[]; comparisons: number } {
  if (values.length < 2) return { sorted: [...values], comparisons: 0 };
  const middle = Math.floor(values.length / 2);
  const left = mergeSort(values.slice(0, middle));
  const right = mergeSort(values.slice(middle));
  const taken: number[] = [];
  while (left.sorted.length > 0 && right.sorted.length > 0) {
    const smaller = right.sorted[0]! < left.sorted[0]! ? right : left;
    taken.push(smaller.sorted.shift()!);
  }
  return {
    sorted: [...taken, ...left.sorted, ...right.sorted],
    comparisons: left.comparisons + right.comparisons + taken.length,
  };
}
