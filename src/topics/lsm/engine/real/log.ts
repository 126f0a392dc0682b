import type { SlicedTask } from '#core/slices.ts';

/**
 * Parsed line of LevelDB's info log (LOG), which is free text. Only lines about the tree are parsed
 * (db/db_impl.cc, db/version_set.cc); others and truncated ones are skipped.
 */
export type LogEvent = LogPosition & LogMessage;

interface LogPosition {
  /** Line number, from 1. */
  readonly line: number;
  /** Microseconds since 1970 on the clock of the store's own time zone; `null` if not stamped. */
  readonly micros: number | null;
}

export type LogMessage =
  /** A pick has been made and its merge begins. */
  | { readonly kind: 'compacting'; readonly level: number; readonly files: FileCounts }
  | {
      readonly kind: 'compacted';
      readonly level: number;
      readonly files: FileCounts;
      readonly bytes: number;
    }
  | { readonly kind: 'flush-started'; readonly file: number }
  | { readonly kind: 'flushed'; readonly file: number; readonly bytes: number }
  | {
      readonly kind: 'generated';
      readonly file: number;
      /** Input level of the compaction; the table goes one deeper. -1 before LevelDB 1.20. */
      readonly level: number;
      readonly keys: number;
      readonly bytes: number;
    }
  | {
      readonly kind: 'moved';
      readonly file: number;
      readonly level: number;
      readonly bytes: number;
      readonly levels: readonly number[];
    }
  | { readonly kind: 'expanding'; readonly level: number; readonly files: FileCounts }
  /** `compactRange` requests the next compaction, if it has inputs. */
  | { readonly kind: 'manual'; readonly level: number; readonly hasInputs: boolean }
  /** Files by level after a merge, or after one that failed. */
  | { readonly kind: 'summary'; readonly levels: readonly number[] }
  | { readonly kind: 'deleted'; readonly type: FileType; readonly file: number }
  | { readonly kind: 'recovering'; readonly log: number }
  /** A write waited: for the flush of a full memtable, or for level 0 to shrink. */
  | { readonly kind: 'stalled'; readonly cause: 'memtable' | 'level 0' };

/** Number of input files at a compaction's level and at the next one. */
export type FileCounts = readonly [number, number];

/** LevelDB's `FileType` (db/filename.h). */
export type FileType = 'log' | 'lock' | 'table' | 'descriptor' | 'current' | 'temp' | 'info log';

const FILE_TYPES: readonly FileType[] = [
  'log',
  'lock',
  'table',
  'descriptor',
  'current',
  'temp',
  'info log',
];

interface Pattern {
  readonly regex: RegExp;
  parse(groups: readonly string[]): LogMessage | null;
}

const PATTERNS: readonly Pattern[] = [
  {
    regex: /^Level-0 table #(\d+): started$/,
    parse: ([file]) => ({ kind: 'flush-started', file: Number(file) }),
  },
  {
    regex: /^Level-0 table #(\d+): (\d+) bytes OK$/,
    parse: ([file, bytes]) => ({ kind: 'flushed', file: Number(file), bytes: Number(bytes) }),
  },
  {
    regex: /^Compacting (\d+)@(\d+) \+ (\d+)@\d+ files$/,
    parse: ([upper, level, lower]) => ({
      kind: 'compacting',
      level: Number(level),
      files: [Number(upper), Number(lower)],
    }),
  },
  {
    regex: /^Compacted (\d+)@(\d+) \+ (\d+)@\d+ files => (\d+) bytes$/,
    parse: ([upper, level, lower, bytes]) => ({
      kind: 'compacted',
      level: Number(level),
      files: [Number(upper), Number(lower)],
      bytes: Number(bytes),
    }),
  },
  {
    // Versions before 1.20 do not name the level.
    regex: /^Generated table #(\d+)(?:@(\d+))?: (\d+) keys, (\d+) bytes$/,
    parse: ([file, level, keys, bytes]) => ({
      kind: 'generated',
      file: Number(file),
      level: level === undefined ? -1 : Number(level),
      keys: Number(keys),
      bytes: Number(bytes),
    }),
  },
  {
    regex: /^Moved #(\d+) to level-(\d+) (\d+) bytes OK: files\[ ([\d ]+) \]$/,
    parse: ([file, level, bytes, levels]) => ({
      kind: 'moved',
      file: Number(file),
      level: Number(level),
      bytes: Number(bytes),
      levels: parseCounts(levels),
    }),
  },
  {
    regex: /^Expanding@(\d+) \d+\+\d+ \(.*\) to (\d+)\+(\d+) \(.*\)$/,
    parse: ([level, upper, lower]) => ({
      kind: 'expanding',
      level: Number(level),
      files: [Number(upper), Number(lower)],
    }),
  },
  {
    // A real last key is quoted and numbered, so these words mean that there is none.
    regex: /^Manual compaction at level-(\d+) from .*; will stop at (.*)$/,
    parse: ([level, stop]) => ({
      kind: 'manual',
      level: Number(level),
      hasInputs: stop !== '(end)',
    }),
  },
  {
    regex: /^compacted to: files\[ ([\d ]+) \]$/,
    parse: ([levels]) => ({ kind: 'summary', levels: parseCounts(levels) }),
  },
  {
    regex: /^Delete type=(\d+) #(\d+)$/,
    parse([type, file]) {
      const name = FILE_TYPES[Number(type)];
      return name === undefined ? null : { kind: 'deleted', type: name, file: Number(file) };
    },
  },
  {
    regex: /^Recovering log #(\d+)$/,
    parse: ([log]) => ({ kind: 'recovering', log: Number(log) }),
  },
  {
    regex: /^Current memtable full; waiting\.\.\.$/,
    parse: () => ({ kind: 'stalled', cause: 'memtable' }),
  },
  {
    regex: /^Too many L0 files; waiting\.\.\.$/,
    parse: () => ({ kind: 'stalled', cause: 'level 0' }),
  },
];

function parseCounts(text: string | undefined): readonly number[] {
  return (text ?? '').trim().split(/ +/).map(Number);
}

/**
 * Date, time and thread, as util/posix_logger.h writes them; Windows leaves the space differently.
 * Chromium's logger writes three digits of the second's fraction.
 */
const STAMP = /^(\d{4})\/(\d\d)\/(\d\d)-(\d\d):(\d\d):(\d\d)\.(\d{6}|\d{3}) +[0-9a-fA-Fx]+ +/;
/** goleveldb writes the time of the day alone. */
const GOLEVELDB_STAMP = /^\d\d:\d\d:\d\d\.\d{6} \w+@\w+ /;

const PROGRESS_INTERVAL_CHARS = 1 << 18;

export interface ParsedLog {
  readonly events: readonly LogEvent[];
  /** Whether any line has a timestamp of LevelDB, RocksDB or goleveldb. */
  readonly hasTimestamps: boolean;
}

/** Parses a LOG, yielding the number of characters read so far. */
export function* parseLogSliced(text: string): SlicedTask<number, ParsedLog> {
  const events: LogEvent[] = [];
  let [line, reported, hasTimestamps] = [0, 0, false];
  for (let from = 0; from < text.length;) {
    const newline = text.indexOf('\n', from);
    const to = newline < 0 ? text.length : newline;
    line++;
    const lineText = text.slice(from, to).trimEnd();
    hasTimestamps ||= STAMP.test(lineText) || GOLEVELDB_STAMP.test(lineText);
    const event = parseLine(lineText, line);
    if (event !== null) events.push(event);
    from = to + 1;
    if (from - reported >= PROGRESS_INTERVAL_CHARS) {
      reported = from;
      yield from;
    }
  }
  return { events, hasTimestamps };
}

function parseLine(text: string, line: number): LogEvent | null {
  const stamp = STAMP.exec(text);
  const fact = parseLogMessage(stamp === null ? text : text.slice(stamp[0].length));
  return fact && { line, micros: stamp === null ? null : parseTimestampMicros(stamp), ...fact };
}

/** Parses the text after a line's timestamp; `null` if it is not recognised. */
export function parseLogMessage(text: string): LogMessage | null {
  for (const pattern of PATTERNS) {
    const found = pattern.regex.exec(text);
    if (found !== null) return pattern.parse(found.slice(1));
  }
  return null;
}

/** Microseconds since 1970 of a stamp’s six fields and its fraction, in the store’s own time zone. */
export function parseTimestampMicros(stamp: RegExpExecArray): number {
  const [year, month, day, hour, minute, second] = stamp.slice(1, 7).map(Number) as [
    number,
    number,
    number,
    number,
    number,
    number,
  ];
  const millis = Date.UTC(year, month - 1, day, hour, minute, second);
  return millis * 1000 + Number(stamp[7]!.padEnd(6, '0'));
}
