import { formatCount } from '#core/format.ts';
import type { StallCause } from '../engine/stalls/timeline.ts';
import { formatSize } from './format.ts';
import { createContent, type LineContent, type StallFact } from './line-content.ts';

/** Forms of `ColumnFamilyData::RecalculateWriteStallConditions` (db/column_family.cc). */
const STALL =
  /(?:\[([^[\]]+)\] )?(Stopping|Stalling) writes because (?:we have (\d+) immutable memtables? \(waiting for flush\), max_write_buffer_number is set to (\d+)|we have (\d+) level-0 files|of estimated pending compaction bytes (\d+))(?: rate (\d+))?/;
const OTHER_STALL = /(?:\[([^[\]]+)\] )?(Stopping|Stalling) writes because\b/;
const MORE_THREADS = /(?:\[([^[\]]+)\] )?Increasing compaction threads because/;
const ERROR =
  /(?:[Bb]ackground (?:\w+ )?error|Compaction error|Corruption): .*|No space left on device/;
const JOB = /\[JOB (\d+)\] (Compacting|Compacted|Flushing memtable|Level-0 flush table)(.*)/;

function parseStall(body: string, mustBeComplete: boolean): LineContent | null {
  const found = STALL.exec(body);
  if (!found) return null;
  const [, family = '', verb, memtables, maxMemtables, files, pending, rate] = found;
  // Since RocksDB 4 a line of a slowdown ends in a rate; without it the line may go on below.
  if (mustBeComplete && verb === 'Stalling' && !rate) return null;
  const cause: StallCause = memtables ? 'memtable' : files ? 'level 0' : 'backlog';
  const amount = Number(memtables ?? files ?? pending);
  const fact: StallFact = {
    kind: 'stall',
    action: verb === 'Stopping' ? 'stop' : 'slow',
    cause,
    family,
    amount,
    ...(maxMemtables && { maxMemtables: Number(maxMemtables) }),
    ...(rate && { rate: Number(rate) }),
  };
  const why = {
    memtable: `${amount} of ${maxMemtables} memtables are full`,
    'level 0': `level 0 has ${amount} files`,
    backlog: `${formatSize(amount)} of compaction is pending`,
  }[cause];
  return createContent(
    'RocksDB',
    `writes are ${fact.action === 'stop' ? 'stopped' : 'slowed down'}: ${why}`,
    fact,
  );
}

interface RocksEvent {
  readonly event?: string;
  readonly job?: number;
  readonly compaction_time_micros?: number;
  readonly total_output_size?: number;
  /** Number of files in each level. */
  readonly lsm_state?: readonly number[];
  readonly [files: `files_L${number}`]: readonly number[] | undefined;
}

const describeEventInputs = (event: RocksEvent): string =>
  [0, 1, 2, 3, 4, 5, 6]
    .flatMap((level) => {
      const files = event[`files_L${level}`];
      return files ? [`${formatCount(files.length, 'file')} of level ${level}`] : [];
    })
    .join(' with ');

function parseEvent(body: string): LineContent | null {
  const from = body.indexOf('EVENT_LOG_v1 {');
  if (from < 0) return null;
  let event: RocksEvent;
  try {
    event = JSON.parse(body.slice(from + 13, body.lastIndexOf('}') + 1));
  } catch {
    return null;
  }
  const [, name, end] = /^(flush|compaction)_(started|finished)$/.exec(event.event ?? '') ?? [];
  if (!name) return createContent('RocksDB', 'another event');
  const jobKind = name === 'flush' ? 'flush' : 'merge';
  const jobId = `${event.job}`;
  if (end === 'started') {
    return createContent('RocksDB', `a ${name} begins`, {
      kind: 'start',
      jobKind,
      jobId,
      inputsText: describeEventInputs(event),
    });
  }
  const files = event.lsm_state?.[0];
  const state = typeof files === 'number' ? `, and level 0 has ${formatCount(files, 'file')}` : '';
  return createContent('RocksDB', `a ${name} is done${state}`, {
    kind: 'finish',
    jobKind,
    jobId,
    fromLevel0: true,
    ...(event.compaction_time_micros && { micros: event.compaction_time_micros }),
    ...(event.total_output_size && { bytes: event.total_output_size }),
  });
}

/** “4@0 + 9@1” as “4 files of level 0 with 9 files of level 1”. */
const describeInputs = (text: string): string =>
  [...text.matchAll(/(\d+)@(\d+)/g)]
    .map(([, files, level]) => `${formatCount(Number(files), 'file')} of level ${level}`)
    .join(' with ');

function parseJobLine(body: string): LineContent | null {
  const [, jobId = '', verb, rest = ''] = JOB.exec(body) ?? [];
  if (!verb) return null;
  const bytes = Number(/=> (\d+) bytes|: (\d+) bytes OK/.exec(rest)?.slice(1).find(Boolean));
  const inputsText = describeInputs(rest);
  if (verb === 'Compacting') {
    return createContent('RocksDB', 'a compaction begins', {
      kind: 'start',
      jobKind: 'merge',
      jobId,
      inputsText,
    });
  }
  if (verb === 'Flushing memtable') {
    return createContent('RocksDB', 'a flush begins', {
      kind: 'start',
      jobKind: 'flush',
      jobId,
      inputsText: '',
    });
  }
  if (Number.isNaN(bytes)) return null;
  const jobKind = verb === 'Compacted' ? 'merge' : 'flush';
  return createContent('RocksDB', `a ${jobKind === 'merge' ? 'compaction' : 'flush'} is done`, {
    kind: 'finish',
    jobKind,
    jobId,
    bytes,
    ...(inputsText && { inputsText }),
    fromLevel0: true,
  });
}

/** Returns the clause that explains more compaction threads; empty if the reason is not known. */
function describeThreadReason(body: string): string {
  const [, bytes] = /pending compaction bytes (\d+)/.exec(body) ?? [];
  if (bytes) return `, because ${formatSize(Number(bytes))} of compaction is pending`;
  if (body.includes('marked for compaction')) return ', because files are marked for compaction';
  return body.includes('level-0') ? ', because level 0 is filling up' : '';
}

/** Parses a complete line of RocksDB's LOG; `null` if it is not recognised. */
export function parseRocksDBLine(body: string): LineContent | null {
  if (body.includes('writes because')) return parseStall(body, true);
  if (body.includes('EVENT_LOG_v1')) return parseEvent(body);
  if (body.includes('[JOB ')) return parseJobLine(body);
  const relief = body.includes('Increasing') && MORE_THREADS.exec(body);
  if (relief) {
    return createContent('RocksDB', 'more compaction threads start, and no write stalls', {
      kind: 'more-threads',
      family: relief[1] ?? '',
      reason: describeThreadReason(body),
    });
  }
  if (body.includes('Compaction nothing to do'))
    return createContent('RocksDB', 'no files were picked for compaction', {
      kind: 'no-compaction',
    });
  if (/(?:^|\] )DB pointer (?:0x)?[\da-f]+/i.test(body))
    return createContent('RocksDB', 'the database is open', { kind: 'ready' });
  const version = /^RocksDB version: ([\d.]+)/.exec(body)?.[1];
  return version
    ? createContent('RocksDB', `RocksDB ${version}`, { kind: 'version', version })
    : null;
}

/** Parses a stall line that is truncated or has an unrecognised cause. */
export function parsePartialStall(body: string): LineContent | null {
  const stall = parseStall(body, false);
  if (stall) return stall;
  const [, family = '', verb] = OTHER_STALL.exec(body) ?? [];
  if (!verb) return null;
  const action = verb === 'Stopping' ? 'stop' : 'slow';
  return createContent(
    'RocksDB',
    `writes are ${action === 'stop' ? 'stopped' : 'slowed down'}, the cause was not understood`,
    {
      kind: 'stall',
      action,
      cause: null,
      family,
      amount: 0,
    },
  );
}

/** Parses a background error of RocksDB or LevelDB. */
export function parseError(body: string): LineContent | null {
  const [text] = ERROR.exec(body) ?? [];
  if (!text) return null;
  const isDiskFull = body.includes('No space left on device');
  const maker =
    /\[(?:ERROR|WARN|FATAL)\]|\.cc:\d+\]|RocksDBException|IO error: (?:While |\S+\.sst)/.test(body)
      ? 'RocksDB'
      : null;
  return createContent(maker, isDiskFull ? 'the disk is full' : 'an error', {
    kind: 'error',
    isDiskFull,
    text,
  });
}
