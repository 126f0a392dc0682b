/** Compaction backlog that a line of RocksDB reports, without a stall. */
export interface Backlog {
  readonly line: number;
  readonly kind: 'level 0' | 'pending bytes';
  readonly amount: number;
  /** Empty if the line names no column family. */
  readonly family: string;
}

/** RocksDB's defaults for delaying writes, from include/rocksdb/advanced_options.h. */
export const SLOWDOWN_FILES = 20;
const SOFT_LIMIT_BYTES = 64 * 2 ** 30;
const LEVEL_0_FILES =
  /we have (\d+) level-0 files|"lsm_state": \[(\d+)|\bfiles\[(\d+) |\bCompact(?:ing|ed) (\d+)@0 /;
const PENDING_BYTES = /pending compaction bytes (\d+)/;
const FAMILY =
  /\[([^[\]]+)\] (?:Increasing|Level summary|compacted to|\[JOB )|"cf_name": "([^"]+)"/;

/** Returns a line's backlog if it is one at which RocksDB delays writes by default. */
function findBacklog(body: string): Pick<Backlog, 'kind' | 'amount'> | null {
  const files = Number(LEVEL_0_FILES.exec(body)?.slice(1).find(Boolean));
  if (files >= SLOWDOWN_FILES) return { kind: 'level 0', amount: files };
  const bytes = Number(PENDING_BYTES.exec(body)?.[1]);
  return bytes >= SOFT_LIMIT_BYTES ? { kind: 'pending bytes', amount: bytes } : null;
}

/** Returns the peak after one more line. Files in level 0 outrank pending bytes. */
export function updateBacklog(peak: Backlog | null, body: string, line: number): Backlog | null {
  const found = findBacklog(body);
  if (!found) return peak;
  const backlog = { ...found, line, family: FAMILY.exec(body)?.slice(1).find(Boolean) ?? '' };
  if (!peak) return backlog;
  if (found.kind !== peak.kind) return found.kind === 'level 0' ? backlog : peak;
  if (found.amount === peak.amount) return peak.family ? peak : backlog;
  return found.amount > peak.amount ? backlog : peak;
}
