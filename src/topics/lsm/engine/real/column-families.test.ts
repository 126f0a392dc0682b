import { expect, test } from 'vitest';
import { LEVELDB_OPTIONS } from '../tree/options.ts';
import { buildCompactionHistory } from './compaction-history.ts';
import { inferMaxFileBytes } from './infer.ts';
import { recordWindow } from './record-window.ts';
import { type ReplayConfig, replayStates, startReplay } from './replay.ts';
import { createInitialEdit } from './testing/manifest-writer.ts';
import type { RealFile, VersionEdit } from './version-edit.ts';
import { windowEngine } from './window.ts';

const createTable = (number: number): RealFile => ({
  number,
  bytes: 1 << 20,
  smallest: { user: `${number}a`, seq: 1, type: 'put' },
  largest: { user: `${number}z`, seq: 2, type: 'put' },
});

const flush: VersionEdit = {
  pointers: [],
  deleted: [],
  added: [{ level: 0, file: createTable(7) }],
};
/** In RocksDB each column family is a tree of its own, and all share one MANIFEST. */
const compactionOfOtherFamily: VersionEdit = {
  columnFamily: 1,
  pointers: [{ level: 0, key: createTable(8).largest }],
  deleted: [{ level: 0, number: 8 }],
  added: Array.from({ length: 40 }, (_, i) => ({ level: 1, file: createTable(10 + i) })),
};
const edits = [createInitialEdit(), flush, compactionOfOtherFamily];
const config: ReplayConfig = {
  edits,
  history: buildCompactionHistory([]),
  options: LEVELDB_OPTIONS,
  rules: {},
  implementation: 'RocksDB',
  isComparable: false,
};

test('a window holds only the tables of the default column family', () => {
  let state = windowEngine.init(recordWindow('MANIFEST-000001', startReplay(config), 3, 3), 0);
  for (const _ of edits) state = windowEngine.step(state, { type: 'apply' }).state;
  expect(state.version.levels.flat().map(({ number }) => number)).toEqual([7]);
});

test('an edit of another column family adds no table and moves no pointer', () => {
  const [, , before, after] = replayStates(config);
  expect(after).toMatchObject({ version: before!.version, pointers: before!.pointers, added: [] });
});

test('the table size is not inferred from another column family', () => {
  const { columnFamily: _, ...compaction } = compactionOfOtherFamily;
  expect(inferMaxFileBytes([createInitialEdit(), compaction])).not.toBeNull();
  expect(inferMaxFileBytes(edits)).toBeNull();
});
