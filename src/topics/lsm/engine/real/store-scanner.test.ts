import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { expect, test } from 'vitest';
import { openStore } from '../../cli/replay-command.ts';
import { replayStates } from './replay.ts';
import { StoreScanner } from './store-scanner.ts';
import { inTemporaryDirectory, readMetadataFiles } from './testing/real-store.ts';

const name = (key: number): string => String(key).padStart(8, '0');

/** LevelDB compresses with Snappy by default. */
test.each([true, false])(
  'a real store is counted as it was written, compression %s',
  async (compression) => {
    await inTemporaryDirectory(async (path) => {
      const store = new ClassicLevel<string, Uint8Array>(path, {
        valueEncoding: 'view',
        compression,
        writeBufferSize: 64 << 10,
      });
      await store.open();
      const alive = new Map<string, number>();
      for (let i = 0; i < 12_000; i++) {
        const key = name((i * 7919) % 3000);
        if (i % 5 === 0) {
          await store.del(key);
          alive.delete(key);
        } else {
          const value = new Uint8Array(40 + (i % 100)).fill(i);
          await store.put(key, value);
          alive.set(key, key.length + value.length);
        }
      }
      const found = await store.keys().all();
      await store.close();
      const files = await readMetadataFiles(path);
      const { version } = [...replayStates(openStore(files).config)].at(-1)!;
      const scanner = new StoreScanner();
      const there = await readdir(path);
      for (const [level, tables] of version.levels.entries())
        for (const { number } of tables) {
          const file = there.find(
            (each) => Number.parseInt(each, 10) === number && /ldb|sst/.test(each),
          )!;
          scanner.addTable(file, level, await readFile(join(path, file)));
        }
      // The most recent writes are only in the write-ahead log.
      for (const file of there.filter((each) => each.endsWith('.log')))
        scanner.addLog(file, await readFile(join(path, file)));
      const result = scanner.getContents();
      expect(result.problems).toEqual([]);
      expect(result.alive).toBe(found.length);
      expect(result.alive).toBe(alive.size);
      expect(result.aliveBytes).toBe([...alive.values()].reduce((a, b) => a + b, 0));
    });
  },
  60_000,
);

test('an invalid table is reported and not counted', () => {
  const scanner = new StoreScanner();
  scanner.addTable('000005.ldb', 1, new Uint8Array(100));
  expect(scanner.getContents()).toMatchObject({
    entries: 0,
    problems: ['000005.ldb: it does not end as a table of LevelDB does'],
  });
});

test('a scan ends at the limit on keys, and counts as stopped only if it omits a table', async () => {
  const table = await inTemporaryDirectory(async (path) => {
    const store = new ClassicLevel(path);
    await store.batch([1, 2, 3].map((key) => ({ type: 'put', key: name(key), value: 'v' })));
    await store.compactRange('', '~');
    await store.close();
    return readFile(join(path, (await readdir(path)).find((each) => each.endsWith('.ldb'))!));
  });
  const scanner = new StoreScanner(2);
  scanner.addTable('000005.ldb', 1, table);
  expect(scanner.getContents()).toMatchObject({ entries: 3, stopped: false });
  scanner.addTable('000006.ldb', 1, table);
  expect(scanner.getContents()).toMatchObject({ entries: 3, stopped: true });
});
