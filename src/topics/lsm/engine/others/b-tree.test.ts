import { readFileSync } from 'node:fs';
import { open } from 'lmdb';
import { expect, test } from 'vitest';
import { drawInt, seedRandom } from '#core/random.ts';
import { serializeComparison } from '#core/testing/comparison.ts';
import { inTemporaryDirectory } from '../real/testing/real-store.ts';
import { countDirtyPages, createBTree, PAGE_BYTES, put } from './b-tree.ts';

const KEY_BYTES = 16;
const name = (key: number) => Buffer.from(String(key).padStart(KEY_BYTES, '0'));

/** Returns the bytes that this process has passed to write calls; `null` except on Linux. */
function writtenBytes(): number | null {
  try {
    return Number(/wchar: (\d+)/.exec(readFileSync('/proc/self/io', 'utf8'))![1]);
  } catch {
    return null;
  }
}

const answers: [question: string, theirs: string, ours: string][] = [];

test.each<[string, number, (draw: number, i: number) => number]>([
  ['records of 1,000 bytes', 984, (draw) => draw],
  ['records of 100 bytes', 84, (draw) => draw],
  ['records of 100 bytes in order', 84, (_, i) => i],
  ['records of 500 bytes in falling order', 484, (_, i) => 1e6 - i],
  ['records of 2,026 bytes', 2010, (draw) => draw],
  ['records of 2,027 bytes', 2011, (draw) => draw],
  ['records of 9,000 bytes', 8984, (draw) => draw],
])('%s take as many pages as in a real LMDB', async (what, valueBytes, choose) => {
  await inTemporaryDirectory(async (path) => {
    const real = open({
      path,
      keyEncoding: 'binary',
      encoding: 'binary',
      cache: false,
      noSync: true,
    });
    const ours = createBTree(KEY_BYTES, valueBytes);
    const value = Buffer.alloc(valueBytes);
    const written = new Set<number>();
    let random = seedRandom(20_261_220);
    for (let transaction = 1; transaction <= 12; transaction++) {
      const keys = Array.from({ length: 2500 }, (_, i) => {
        const [draw, after] = drawInt(random, 0, 30_000);
        random = after;
        return choose(draw, transaction * 2500 + i);
      });
      const before = writtenBytes();
      await real.transaction(() => {
        for (const key of keys) real.put(name(key), value);
      });
      const after = writtenBytes();
      for (const key of keys) put(ours, key, transaction);
      for (const key of keys) written.add(key);
      const { treeLeafPageCount, treeBranchPageCount, treeDepth, overflowPages } =
        real.getStats() as Record<string, number>;
      const formatStats = (...[leaves, branches, depth, overflow]: (number | undefined)[]) =>
        `${leaves} leaves, ${branches} branches, ${depth} deep${overflow ? `, ${overflow} for values` : ''}`;
      const theirs = formatStats(treeLeafPageCount, treeBranchPageCount, treeDepth, overflowPages);
      const overflow = written.size * ours.overflowPagesPerValue;
      const mine = formatStats(ours.leafPages, ours.branchPages, ours.depth, overflow);
      answers.push([`${transaction * 2500} ${what}`, theirs, mine]);
      expect(mine).toBe(theirs);
      if (before === null || after === null) continue;
      // LMDB also writes its free list, and other tests of this process may write meanwhile.
      const values = new Set(keys).size * ours.overflowPagesPerValue;
      const pages =
        (after - before) / PAGE_BYTES - values - countDirtyPages(ours.root, transaction);
      expect(pages).toBeGreaterThanOrEqual(0);
      expect(pages).toBeLessThan(40);
    }
    await real.close();
  });
});

test('the comparison matches the recorded file', async () => {
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  const comparison = { referenceSystem: 'LMDB 0.9.90', agreed, total: answers.length, answers };
  await expect(serializeComparison(comparison)).toMatchFileSnapshot('../../compared/pages.json');
});
