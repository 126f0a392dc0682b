import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { expect, test } from 'vitest';
import { FAST_FOLDER } from '#core/testing/fast-folder.ts';
import { openStore } from '../../cli/replay-command.ts';
import { applyChanges, checkVersionOrder, sumFileBytes } from '../tree/version.ts';
import { generateTruncatedLog } from '../workloads/truncated-log.ts';
import { simulateFullCompaction } from './full-compaction.ts';
import { getKeyOrder } from './key-order.ts';
import { replayStates } from './replay.ts';
import { StoreScanner } from './store-scanner.ts';
import { parseTableNumber } from './table-name.ts';
import { readMetadataFiles } from './testing/real-store.ts';

type Store = ClassicLevel<string, Uint8Array>;

/** Simulates a full compaction, then runs it on the real LevelDB. */
async function compactBoth(write: (store: Store) => Promise<void>) {
  const path = await mkdtemp(join(FAST_FOLDER, 'lockstep-merged-'));
  const tablesOf = async () =>
    (await readdir(path)).filter((name) => parseTableNumber(name) !== null);
  try {
    const store: Store = new ClassicLevel(path, { valueEncoding: 'view', compression: false });
    await store.open();
    await write(store);
    await store.close();

    const last = [...replayStates(openStore(await readMetadataFiles(path)).config)].at(-1)!;
    const scanner = new StoreScanner();
    for (const name of await readdir(path)) {
      if (name.endsWith('.log')) scanner.addLog(name, await readFile(join(path, name)));
      const level = last.version.levels.findIndex((files) =>
        files.some(({ number }) => number === parseTableNumber(name)),
      );
      if (level >= 0) scanner.addTable(name, level, await readFile(join(path, name)));
    }
    const ours = simulateFullCompaction(last, scanner, getKeyOrder('leveldb.BytewiseComparator'));

    await store.open();
    await store.compactRange('', '~');
    await store.close();
    const sizes = await Promise.all((await tablesOf()).map((name) => stat(join(path, name))));
    const log = await readFile(join(path, 'LOG'), 'utf8');
    const merges = [...log.matchAll(/Compacting (\d+)@(\d) \+ (\d+)@\d files/g)];
    return {
      last,
      ours,
      contents: scanner.getContents(),
      bytes: sizes.reduce((sum, { size }) => sum + size, 0),
      /** Input levels of the real compactions, in order. */
      levels: [...new Set(merges.map((found) => Number(found[2])))],
    };
  } finally {
    await rm(path, { recursive: true, force: true });
  }
}

const name = (key: number) => String(key).padStart(16, '0');
const within = (value: number, real: number, share: number) =>
  expect(Math.abs(value - real) / real).toBeLessThan(share);

test('a log that was cut back is left as small as LevelDB leaves it', async () => {
  const { last, ours, contents, bytes, levels } = await compactBoth(async (store) => {
    const value = new Uint8Array(9000);
    for (const { op, key, bytes } of generateTruncatedLog(8, 1000, 9000)) {
      if (op === 'put') await store.put(name(key), value.subarray(0, bytes));
      else await store.del(name(key));
    }
  });
  expect(bytes).toBeLessThan(10_000);
  within(ours!.remainingBytes, bytes, 0.05);
  within(contents.aliveOnDisk, bytes, 0.05);
  expect(ours!.steps.flatMap(({ outcome }) => outcome.taken?.level ?? [])).toEqual(levels);
  // Each table and the log are read once, and little more.
  within(ours!.readBytes, contents.diskBytes, 0.01);

  let { version } = last;
  for (const { edit } of ours!.steps) {
    version = applyChanges(version, edit);
    expect(checkVersionOrder(version)).toBeNull();
  }
  expect(sumFileBytes(version.levels.flat())).toBe(ours!.remainingBytes);
}, 120_000);

test('tables that overlap nowhere stay as they are', async () => {
  const { ours, bytes } = await compactBoth(async (store) => {
    for (let i = 0; i < 4000; i++) await store.put(name(i), new Uint8Array(5000));
  });
  within(ours!.remainingBytes, bytes, 0.05);
  expect(ours!.readBytes).toBe(0);
}, 120_000);

test('a store that is written over and over keeps one version of each key', async () => {
  const { ours, bytes, contents } = await compactBoth(async (store) => {
    const value = new Uint8Array(1000);
    for (let i = 0; i < 40_000; i++) {
      const key = (i * 7919) % 12_000;
      if (i % 11 === 0) await store.del(name(key));
      else await store.put(name(key), value);
    }
  });
  within(ours!.remainingBytes, bytes, 0.05);
  within(contents.aliveOnDisk, bytes, 0.05);
  expect(contents.overwrittenBytes).toBeGreaterThan(contents.deletedBytes);
}, 120_000);
