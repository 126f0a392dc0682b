import type { Proof } from '#core/comparison.ts';

export const proofs: readonly Proof[] = [
  {
    id: 'leveldb',
    comparisonFiles: ['leveldb'],
    figures: ['KeyMap', 'Bill', 'Decision', 'Replay'],
    summary: 'compactions as LevelDB 1.20 chose them',
    title: 'Which files are merged: LevelDB and our engine',
    method:
      'A real LevelDB took 44,000 writes and noted every merge in its MANIFEST. Our engine was given the files as they were before each merge, and had to say which of them come next. It was shown the answer afterwards. Numbers are file numbers, those of the upper level first.',
    referenceHeading: 'What LevelDB merged',
    engineHeading: 'What our engine named',
    command: 'npx vitest run src/topics/lsm/engine/real/sample.test.ts',
    customInputLink: {
      label: 'Try your own store',
      href: '/articles/lsm-compaction/#a-real-store',
    },
  },
  {
    id: 'growth',
    comparisonFiles: ['growth'],
    figures: ['Growth'],
    summary: 'files as LevelDB 1.20 leaves them',
    title: 'A log that is cut back: LevelDB and our engine',
    method:
      'Forty times, 1,000 records of 9 KB were appended, and all but the newest deleted. A real LevelDB did it on a disk, and our engine did it without one. These are the files that were left: the level of each, its first and last record, and its size.',
    referenceHeading: 'What LevelDB left',
    engineHeading: 'What our engine left',
    command: 'npx vitest run src/topics/lsm/engine/fast/leveldb-oracle.test.ts',
    customInputLink: {
      label: 'Try your own store',
      href: '/articles/lsm-compaction/#a-real-store',
    },
  },
  {
    id: 'rocksdb',
    comparisonFiles: ['universal'],
    figures: ['Race'],
    summary: 'merges as RocksDB 7.8 chose them',
    title: 'Universal compaction: RocksDB and our engine',
    method:
      'Two real RocksDBs overwrote random keys, and noted every merge in their LOG: the files that there were, those that were taken, and the rule that asked for it. Our engine was given the files, newest first, and had to name those to be merged, and the rule. The leveled lane is held to LevelDB in the same way, FIFO to the files that a RocksDB was left with, and the other two to a second implementation of their published rules.',
    referenceHeading: 'What RocksDB merged',
    engineHeading: 'What our engine named',
    command: 'npx vitest run src/topics/lsm/engine/runs',
  },
  {
    id: 'lmdb',
    comparisonFiles: ['pages'],
    figures: ['Race'],
    scenarios: ['race-small', 'race-large'],
    summary: 'B-trees with the pages of LMDB’s',
    title: 'Pages of a B-tree: LMDB and our engine',
    method:
      'A real LMDB and our engine were given the same records, 2,500 in each transaction. After each, both were asked how many leaves and branches their tree has, and how deep it is. The pages that LMDB wrote to the disk are counted as well: ours are a few less, since it also writes a list of free pages.',
    referenceHeading: 'LMDB’s tree',
    engineHeading: 'Our tree',
    command: 'npx vitest run src/topics/lsm/engine/others',
  },
  {
    id: 'bloom',
    comparisonFiles: ['filters'],
    figures: ['Filter'],
    summary: 'Bloom filters with the bits of LevelDB’s',
    title: 'Bloom filters: LevelDB and our engine',
    method:
      'A real LevelDB wrote tables with a filter for every few keys. Our engine made filters of the same keys. Both are shown as hexadecimal numbers, two digits for each eight bits; the last two say how many bits a key sets.',
    referenceHeading: 'In LevelDB’s table',
    engineHeading: 'Ours',
    command: 'npx vitest run src/topics/lsm/engine/filter',
  },
];
