import { readFileSync } from 'node:fs';
import { open } from 'lmdb';
import { expect, test } from 'vitest';
import { drawInt, seedRandom } from '../../../../lab/random.ts';
import { serializeComparison } from '../../../../lab/testing/comparison.ts';
import { inTemporaryDirectory } from '../real/testing/real-store.ts';
import { changedPages, newBTree, PAGE_BYTES, put } from './b-tree.ts';

const KEY_BYTES = 16;
const name = (key: number) => Buffer.from(String(key).padStart(KEY_BYTES, '0'));

/** Bytes that this process has handed to the system to write; Linux alone tells. */
function writtenBytes(): number | null {
  try {
    return Number(/wchar: (\d+)/.exec(readFileSync('/proc/self/io', 'utf8'))![1]);
  } catch {
    return null;
  }
}

const answers: [asked: string, theirs: string, ours: string][] = [];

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
    const ours = newBTree(KEY_BYTES, valueBytes);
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
      const told = (...[leaves, branches, depth, own]: (number | undefined)[]) =>
        `${leaves} leaves, ${branches} branches, ${depth} deep${own ? `, ${own} for values` : ''}`;
      const theirs = told(treeLeafPageCount, treeBranchPageCount, treeDepth, overflowPages);
      const own = written.size * ours.ownPages;
      const mine = told(ours.leaves, ours.branches, ours.depth, own);
      answers.push([`${transaction * 2500} ${what}`, theirs, mine]);
      expect(mine).toBe(theirs);
      if (before === null || after === null) continue;
      // It also writes its list of free pages, and other tests of this process may write meanwhile.
      const values = new Set(keys).size * ours.ownPages;
      const pages = (after - before) / PAGE_BYTES - values - changedPages(ours.root, transaction);
      expect(pages).toBeGreaterThanOrEqual(0);
      expect(pages).toBeLessThan(40);
    }
    await real.close();
  });
});

test('what both answered is kept for the page', async () => {
  const agreed = answers.filter(([, theirs, ours]) => theirs === ours).length;
  const comparison = { referenceSystem: 'LMDB 0.9.90', agreed, total: answers.length, answers };
  await expect(serializeComparison(comparison)).toMatchFileSnapshot('../../compared/pages.json');
});
