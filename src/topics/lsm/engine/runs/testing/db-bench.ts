import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { FAST_FOLDER } from '#core/testing/fast-folder.ts';

/** Whether RocksDB's own benchmark is there (Debian has it in `rocksdb-tools`). */
export function hasDbBench(): boolean {
  try {
    execFileSync('db_bench', ['--version'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

/** Overwrites random keys in a real RocksDB that keeps all of its tables in level 0; returns its LOG. */
export function overwriteRocksDB(keys: number, writes: number, flags: readonly string[]): string {
  const folder = mkdtempSync(join(FAST_FOLDER, 'lockstep-rocksdb-'));
  try {
    const load = [`--num=${keys}`, `--writes=${writes}`, '--seed=7'];
    const sizes = ['--key_size=16', '--value_size=400', `--write_buffer_size=${256 << 10}`];
    const plain = ['--num_levels=1', '--compression_type=none', '--max_background_compactions=1'];
    const all = [`--db=${folder}`, ...load, ...sizes, ...plain, ...flags];
    execFileSync('db_bench', all, { stdio: 'ignore', timeout: 60_000 });
    return readFileSync(join(folder, 'LOG'), 'utf8');
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const UNIVERSAL_FLAGS = [
  '--benchmarks=fillrandom',
  '--compaction_style=1',
  '--level0_file_num_compaction_trigger=4',
];
/**
 * Includes `waitforcompaction`, since closing cuts off the last flush. Under universal compaction
 * that wait never ends.
 */
export const FIFO_FLAGS = [
  '--benchmarks=fillrandom,waitforcompaction',
  '--compaction_style=2',
  '--fifo_compaction_max_table_files_size_mb=5',
  '--fifo_compaction_allow_compaction=false',
];

/** Note of a test that is skipped without `db_bench`. */
export const DB_BENCH_SKIP_REASON = 'needs RocksDB’s db_bench (Debian: rocksdb-tools)';
