import { formatCount } from '#core/format.ts';
import { createContent, type LineContent, type StallCounts } from './line-content.ts';

const ROCKSDB_ROW =
  /^\s*(?:L(\d)|(Sum)|(Int))\s+(\d+)\/(\d+)\s+[\d.]+(?: [KMGT]?B)?\s+([\d.]+)((?:\s+[\d.]+){7})\s/;
const PRIORITY_ROW = /^\s*(?:Low|High|User|Bottom)\s+\d+\/\d+\s/;
const LEVELDB_ROW = /^\s*([0-6])\s+(\d+)\s+(\d+)\s+(\d+)\s+(\d+)\s+(\d+)$/;
const GOLEVELDB_ROW =
  /^\s*(\d+|Total)\s*\|\s*(\d+)\s*\|\s*[\d.]+\s*\|\s*[\d.]+\s*\|\s*[\d.]+\s*\|\s*([\d.]+)\s*\|?$/;
const STALL_TIME = /(Cumulative|Interval) stall: ([\d:.]+) H:M:S, ([\d.]+) percent/;
const FAMILY = /\*\* Compaction Stats \[(.+)\] \*\*/;

/** Headings and figures of a statistics table that are irrelevant to stalls. */
const IRRELEVANT_LINE =
  /^\s*(?:Compactions$|Level\s+(?:Files|\|)|Priority\s+Files|\*\* [A-Z]|Uptime\(secs\)|Flush\(GB\)|AddFile\(|Cumulative (?!stall)|Interval (?!stall)|Estimated pending|Blob file count|Block cache |Count: |Min: |Percentiles: |[[(] *\d+, +\d+ [\])]|File Read Latency|Write Stall \(count\): write-buffer-manager-limit-stops: 0,?$|rocksdb\.(?![\w.]*stall.* COUNT : [1-9])[\w.-]+ (?:COUNT|P50))/;

/** Names of both forms: `Stalls(count)` until RocksDB 8.0, and `Write Stall (count)`. */
const COUNTERS: Readonly<Record<string, keyof StallCounts>> = {
  level0_slowdown: 'l0Slowdowns',
  level0_numfiles: 'l0Stops',
  memtable_slowdown: 'memtableSlowdowns',
  memtable_compaction: 'memtableStops',
  'slowdown for pending_compaction_bytes': 'pendingSlowdowns',
  'stop for pending_compaction_bytes': 'pendingStops',
  'l0-file-count-limit-delays': 'l0Slowdowns',
  'l0-file-count-limit-stops': 'l0Stops',
  'memtable-limit-delays': 'memtableSlowdowns',
  'memtable-limit-stops': 'memtableStops',
  'pending-compaction-bytes-delays': 'pendingSlowdowns',
  'pending-compaction-bytes-stops': 'pendingStops',
};

function parseStallCounts(text: string): StallCounts | null {
  const line = /(?:Stalls\(count\):|Write Stall \(count\):)(.*)/.exec(text)?.[1];
  if (!line) return null;
  const counts: Partial<Record<keyof StallCounts, number>> = {};
  for (const part of line.split(',')) {
    const [, before, name, named, after] = /^ *(?:(\d+) (.+?)|([\w-]+): (\d+)) *$/.exec(part) ?? [];
    const counter = COUNTERS[name ?? named ?? ''];
    if (counter) counts[counter] = Number(before ?? after);
  }
  // A line that is cut off has not all of them, and a missing one is not zero.
  return Object.keys(counts).length === 6 ? (counts as StallCounts) : null;
}

function parseRocksDBRow(text: string): LineContent | null {
  const [, level, sum, interval, files, , score, columns = ''] = ROCKSDB_ROW.exec(text) ?? [];
  if (!files) return null;
  if (interval) return createContent('RocksDB', 'the last interval by itself');
  const factor = Number(columns.trim().split(/\s+/).at(-1));
  if (sum) {
    const meaning = `the write amplification is ${factor}`;
    return createContent('RocksDB', meaning, { kind: 'amplification', factor });
  }
  return createContent(
    'RocksDB',
    `level ${level} has ${formatCount(Number(files), 'file')}, score ${score}`,
    {
      kind: 'row',
      level: Number(level),
      files: Number(files),
      score: Number(score),
    },
  );
}

function parseLevelDBRow(text: string): LineContent | null {
  const go = GOLEVELDB_ROW.exec(text);
  const [, level, files, written] = go ?? [];
  const row = go
    ? [level, files, written]
    : LEVELDB_ROW.exec(text)?.filter((_, i) => [1, 2, 6].includes(i));
  if (!row) return null;
  const maker = go ? 'goleveldb' : 'LevelDB';
  if (row[0] === 'Total') return createContent(maker, 'the sum of all levels');
  const fact = {
    kind: 'row',
    level: Number(row[0]),
    files: Number(row[1]),
    writtenMb: Number(row[2]),
  } as const;
  const meaning = `level ${fact.level} has ${formatCount(fact.files, 'file')}, ${fact.writtenMb} MB were written to it`;
  return createContent(maker, meaning, fact);
}

/** A line of the tables that RocksDB, LevelDB and goleveldb print about themselves. */
export function parseStatisticsLine(text: string): LineContent | null {
  const row = parseRocksDBRow(text) ?? parseLevelDBRow(text);
  if (row) return row;
  const [, of, time = '', percent] = STALL_TIME.exec(text) ?? [];
  if (of) {
    const isAll = of === 'Cumulative';
    return createContent(
      'RocksDB',
      `writes stalled ${percent}% of ${isAll ? 'the time' : 'the last interval'}`,
      {
        kind: 'stall-time',
        period: isAll ? 'all' : 'interval',
        time,
        percent: Number(percent),
      },
    );
  }
  const counts = parseStallCounts(text);
  if (counts) {
    const sum = Object.values(counts).reduce((a, b) => a + b, 0);
    return createContent('RocksDB', `${formatCount(sum, 'stall')} by cause`, {
      kind: 'counts',
      counts,
    });
  }
  const family = FAMILY.exec(text)?.[1];
  if (family)
    return createContent('RocksDB', `the column family ${family}`, { kind: 'family', family });
  const uptime = /^Uptime\(secs\): ([\d.]+) total/.exec(text)?.[1];
  if (uptime)
    return createContent('RocksDB', `open for ${uptime} seconds`, {
      kind: 'uptime',
      seconds: Number(uptime),
    });
  return IRRELEVANT_LINE.test(text) || PRIORITY_ROW.test(text)
    ? createContent(null, 'a part of the statistics')
    : null;
}
