/** Counts the insertions, deletions, substitutions and adjacent transpositions between two texts. */
export function getEditDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const above = rows[i - 1]!;
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const substitution = above[j - 1]! + Number(a[i - 1] !== b[j - 1]);
      const isTransposed = i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const transposition = isTransposed ? rows[i - 2]![j - 2]! + 1 : substitution;
      row.push(Math.min(above[j]! + 1, row[j - 1]! + 1, substitution, transposition));
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}
