import type { FastResult } from '../fast/types.ts';
import type { SimConfig } from '../sim/types.ts';
import type { WorkloadSpec } from '../workloads/types.ts';
import { StoreAccounting } from './accounting.ts';
import { countDirtyPages, createBTree, PAGE_BYTES, put } from './b-tree.ts';

/**
 * Runs a workload on a copy-on-write B+tree like LMDB's, with one transaction per write buffer of
 * data. Replaced pages are free two transactions later. All records have one size (the average, for
 * a list workload); a delete leaves its record empty.
 */
export function runBTree(config: SimConfig, seed: number): FastResult {
  const accounting = new StoreAccounting(config);
  const { workload, keyBytes, options } = config;
  const tree = createBTree(keyBytes, getAverageValueBytes(workload));
  /** Used to count dirty overflow pages. */
  const lastTransactionByKey = new Uint32Array(config.keys);
  let [transaction, committed, pages, fileBytes, freed] = [1, 0, 1, 0, 0];
  let [overflowPages, dirtyOverflowPages] = [0, 0];
  const commit = () => {
    const changed = countDirtyPages(tree.root, transaction) + dirtyOverflowPages;
    const live = tree.leafPages + tree.branchPages + overflowPages;
    dirtyOverflowPages = 0;
    const replaced = changed - (live - pages);
    // Pages replaced by this transaction and the previous one may still be read.
    const needed = (live + replaced + freed) * PAGE_BYTES;
    const before = fileBytes;
    fileBytes = Math.max(fileBytes, needed);
    [freed, pages] = [replaced, live];
    accounting.setDiskBytes(fileBytes);
    // A commit blocks until all its pages are written.
    accounting.writeBuffer(changed * PAGE_BYTES, 0);
    const number = transaction;
    accounting.recordEdit(changed * PAGE_BYTES, before > 0 ? [number - 1] : [], [
      { number, bytes: fileBytes },
    ]);
    committed = accounting.userBytes;
    transaction++;
  };
  for (const { key } of accounting.generateWrites(seed)) {
    put(tree, key, transaction);
    if (lastTransactionByKey[key] === 0) overflowPages += tree.overflowPagesPerValue;
    if (lastTransactionByKey[key] !== transaction) dirtyOverflowPages += tree.overflowPagesPerValue;
    lastTransactionByKey[key] = transaction;
    if (accounting.userBytes - committed >= options.writeBufferBytes) commit();
  }
  if (accounting.userBytes > committed) commit();
  return accounting.getResult();
}

function getAverageValueBytes(workload: WorkloadSpec): number {
  if (workload.kind !== 'list') return workload.valueBytes;
  const puts = workload.operations.filter(({ op }) => op === 'put');
  return Math.round(puts.reduce((sum, { bytes }) => sum + bytes, 0) / Math.max(1, puts.length));
}
