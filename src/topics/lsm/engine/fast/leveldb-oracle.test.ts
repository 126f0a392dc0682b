/** Whole runs against LevelDB itself, given the same operations. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { ClassicLevel } from 'classic-level';
import { describe, expect, test } from 'vitest';
import { serializeComparison } from '#core/testing/comparison.ts';
import { FAST_FOLDER } from '#core/testing/fast-folder.ts';
import { THOROUGH, thoroughOnly } from '#core/testing/thorough.ts';
import { type NamedFile, openStore } from '../../cli/replay-command.ts';
import { replayStates } from '../real/replay.ts';
import { readMetadataFiles } from '../real/testing/real-store.ts';
import type { SimConfig } from '../sim/types.ts';
import type { Version } from '../tree/types.ts';
import { initWorkload, nextOperation } from '../workloads/generate.ts';
import { generateTruncatedLog } from '../workloads/truncated-log.ts';
import { createListConfig, SEQUENTIAL_LOAD, UNIFORM_LOAD, ZIPF_LIKE_LOAD } from './loads.ts';
import { runFast } from './run.ts';
import type { FastResult } from './types.ts';

const SEED = 1;
/** A busy machine can take ten times as long as a quiet one. */
const TIMEOUT_MS = 240_000;

interface RealRun {
  /** Bytes of each flushed table, in order. */
  readonly flushed: readonly number[];
  /** Total bytes of the remaining tables. */
  readonly disk: number;
  /** Description of each table, from the MANIFEST. */
  readonly tables: readonly string[];
  readonly compactions: number;
  readonly writeAmplification: number;
  readonly files: readonly number[];
}

async function runReal(config: SimConfig): Promise<RealRun> {
  const folder = mkdtempSync(join(FAST_FOLDER, 'lockstep-oracle-'));
  try {
    const db = new ClassicLevel<string, Uint8Array>(folder, {
      valueEncoding: 'view',
      compression: false,
      writeBufferSize: config.options.writeBufferBytes,
      maxFileSize: config.options.maxFileBytes,
    });
    await db.open();
    const user = await writeAll(db, config);
    const files = [0, 1, 2, 3].map((level) =>
      Number(db.getProperty(`leveldb.num-files-at-level${level}`)),
    );
    await db.close();
    const found = readdirSync(folder).filter((name) => /\.(ldb|sst)$/.test(name));
    const disk = found.reduce((sum, name) => sum + statSync(join(folder, name)).size, 0);
    const tables = describeRealTables(await readMetadataFiles(folder));
    return { disk, tables, ...readLog(readFileSync(join(folder, 'LOG'), 'utf8'), user), files };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Writes the workload, awaiting each write; returns the bytes of keys and values. */
async function writeAll(db: ClassicLevel<string, Uint8Array>, config: SimConfig): Promise<number> {
  const { workload, keys, keyBytes } = config;
  const value = new Uint8Array(10_000);
  let state = initWorkload(workload, keys, SEED);
  let user = 0;
  for (;;) {
    const { operation, state: next } = nextOperation(workload, keys, state);
    if (operation === null) return user;
    state = next;
    const { kind, key, bytes } = operation;
    const name = String(key).padStart(keyBytes, '0');
    if (kind === 'delete') await db.del(name);
    else await db.put(name, value.subarray(0, bytes));
    user += keyBytes + bytes;
  }
}

function readLog(log: string, user: number): Omit<RealRun, 'files' | 'disk' | 'tables'> {
  const flushed = [...log.matchAll(/Level-0 table #\d+: (\d+) bytes/g)].map((m) => Number(m[1]));
  const merged = [...log.matchAll(/Compacted .* => (\d+) bytes/g)].map((m) => Number(m[1]));
  const written = [...flushed, ...merged].reduce((sum, bytes) => sum + bytes, 0);
  return { flushed, compactions: merged.length, writeAmplification: written / user };
}

/** Describes each table of the store's current version: level, key range and size. */
function describeRealTables(files: readonly NamedFile[]): string[] {
  return describeTables([...replayStates(openStore(files).config)].at(-1)!.version);
}

function describeTables(version: Version): string[] {
  return version.levels.flatMap((tables, level) =>
    tables.map(
      ({ smallest, largest, bytes }) =>
        `level ${level}: ${Number(smallest.user)} to ${Number(largest.user)}, ${bytes} bytes`,
    ),
  );
}

function listFlushSizes(result: FastResult): number[] {
  return result.edits.flatMap(({ kind, added }) =>
    kind === 'flush' ? [added[0]!.file.bytes] : [],
  );
}

/** Flush points and table sizes do not depend on timing, so they must be equal. */
function expectSameFlushes(ours: FastResult, real: RealRun): void {
  const expected = listFlushSizes(ours);
  // The real store may have been closed before its last flush began.
  expect(expected.length - real.flushed.length).toBeLessThanOrEqual(1);
  expect(real.flushed).toEqual(expected.slice(0, real.flushed.length));
}

function expectWithin(value: number | null, expected: number, share: number): void {
  expect(value).toBeGreaterThan(expected * (1 - share));
  expect(value).toBeLessThan(expected * (1 + share));
}

function countFilesByLevel(result: FastResult): number[] {
  return result.version.levels.slice(0, 4).map((files) => files.length);
}

describe('against LevelDB 1.20, the same operations', { timeout: TIMEOUT_MS }, () => {
  test('uniform: write amplification near 28, files about 1/10/12', async () => {
    const ours = runFast(UNIFORM_LOAD, SEED);
    const real = await runReal(UNIFORM_LOAD);
    console.info(
      'uniform',
      ours.writeAmplification,
      countFilesByLevel(ours),
      real.writeAmplification,
    );
    expectSameFlushes(ours, real);
    expectWithin(ours.writeAmplification, 28.2, 0.06);
    // Looser, for the machine may be busy: 26.1 to 29.1 have been seen.
    expectWithin(ours.writeAmplification, real.writeAmplification, 0.2);
    expectWithin(ours.counters.compactions, real.compactions, 0.2);
    // The final number of level-0 tables depends on timing.
    for (const files of [countFilesByLevel(ours), real.files]) {
      expect(Math.abs(files[1]! - 10)).toBeLessThanOrEqual(2);
      expect(Math.abs(files[2]! - 12)).toBeLessThanOrEqual(2);
      expect(files[3]).toBe(0);
    }
  });

  if (THOROUGH)
    test('zipf-like: write amplification near 13', async () => {
      const ours = runFast(ZIPF_LIKE_LOAD, SEED);
      const real = await runReal(ZIPF_LIKE_LOAD);
      console.info(
        'zipf-like',
        ours.writeAmplification,
        countFilesByLevel(ours),
        real.writeAmplification,
      );
      expectSameFlushes(ours, real);
      expectWithin(ours.writeAmplification, 13.1, 0.06);
      // The zipf-like load depends on the speed of client and disk; see `MEASURED_TIMING`.
      expectWithin(ours.writeAmplification, real.writeAmplification, 0.3);
    });

  // Compaction inputs depend on timing; they have been the same in every run so far.
  test('a log of 1,000 records that is cut back forty times keeps 200 MB for 9 KB', {
    retry: 2,
  }, async () => {
    const load = createListConfig(generateTruncatedLog(40, 1000, 9000), 40_000, 16);
    const ours = runFast(load, SEED);
    const real = await runReal(load);
    const disk = ours.version.levels.flat().reduce((sum, { bytes }) => sum + bytes, 0);
    expect(disk).toBeGreaterThan(200e6);
    expectWithin(disk, real.disk, 0.05);
    const own = describeTables(ours.version);
    const answers = real.tables.map((table, i) => [`File ${i + 1}`, table, own[i] ?? ''] as const);
    const agreed = answers.filter(([, theirs, mine]) => theirs === mine).length;
    const comparison = { referenceSystem: 'LevelDB 1.20', agreed, total: answers.length, answers };
    await expect(serializeComparison(comparison)).toMatchFileSnapshot('../../compared/growth.json');
    expect(agreed).toBe(own.length);
  });

  // Up to four tables as large as a memtable wait at level 0, by how fast the disk is.
  test.each([[400, 4, 50], ...thoroughOnly([1000, 16, 100])])(
    'cut back after %d records, which fit into one memtable of %d MB, it stays under %d MB',
    async (records, megabytes, maxMegabytes) => {
      const load = createListConfig(generateTruncatedLog(40, records, 9000), 40 * records, 16);
      const options = { ...load.options, writeBufferBytes: megabytes << 20 };
      const real = await runReal({ ...load, options });
      expect(real.disk).toBeLessThan(maxMegabytes * 1e6);
    },
  );

  test('sequential: every table goes to level 2, and nothing is compacted', async () => {
    const ours = runFast(SEQUENTIAL_LOAD, SEED);
    const real = await runReal(SEQUENTIAL_LOAD);
    expectSameFlushes(ours, real);
    expect(countFilesByLevel(ours)).toEqual([0, 0, ours.counters.flushes, 0]);
    expect(real.files).toEqual([0, 0, expect.any(Number), 0]);
    expect(ours.counters.compactions + ours.counters.moves + real.compactions).toBe(0);
    expectWithin(ours.writeAmplification, real.writeAmplification, 0.01);
    expectWithin(ours.writeAmplification, 1.01, 0.01);
  });
});
