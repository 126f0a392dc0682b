import type { SlicedTask } from '../../../../lab/slices.ts';

/**
 * LevelDB's LOG: a diary in words, not a format. Only the lines about the tree
 * are read (db/db_impl.cc, db/version_set.cc); the rest, and lines cut short,
 * are skipped.
 */
export type LogEvent = LogTime & LogFact;

interface LogTime {
  /** Counted from 1 in the text given. */
  readonly line: number;
  /** Microseconds since 1970 on the clock of the store's own time zone; `null` if not stamped. */
  readonly micros: number | null;
}

export type LogFact =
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
      /** Of the merge's upper inputs: the table itself goes one deeper. */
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
  /** `compactRange` asks for the merge that follows, if there is anything to merge. */
  | { readonly kind: 'manual'; readonly level: number; readonly merges: boolean }
  /** Files by level after a merge, or after one that failed. */
  | { readonly kind: 'summary'; readonly levels: readonly number[] }
  | { readonly kind: 'deleted'; readonly type: FileType; readonly file: number }
  | { readonly kind: 'recovering'; readonly log: number }
  /** A write waited: for the flush of a full memtable, or for level 0 to shrink. */
  | { readonly kind: 'stalled'; readonly by: 'memtable' | 'level 0' };

/** Inputs at the level and at the one beneath it. */
export type FileCounts = readonly [number, number];

/** What LevelDB calls a file's type (db/filename.h). */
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
  readonly words: RegExp;
  fact(groups: readonly string[]): LogFact | null;
}

const PATTERNS: readonly Pattern[] = [
  {
    words: /^Level-0 table #(\d+): started$/,
    fact: ([file]) => ({ kind: 'flush-started', file: Number(file) }),
  },
  {
    words: /^Level-0 table #(\d+): (\d+) bytes OK$/,
    fact: ([file, bytes]) => ({ kind: 'flushed', file: Number(file), bytes: Number(bytes) }),
  },
  {
    words: /^Compacting (\d+)@(\d+) \+ (\d+)@\d+ files$/,
    fact: ([upper, level, lower]) => ({
      kind: 'compacting',
      level: Number(level),
      files: [Number(upper), Number(lower)],
    }),
  },
  {
    words: /^Compacted (\d+)@(\d+) \+ (\d+)@\d+ files => (\d+) bytes$/,
    fact: ([upper, level, lower, bytes]) => ({
      kind: 'compacted',
      level: Number(level),
      files: [Number(upper), Number(lower)],
      bytes: Number(bytes),
    }),
  },
  {
    // Versions before 1.20 do not name the level.
    words: /^Generated table #(\d+)(?:@(\d+))?: (\d+) keys, (\d+) bytes$/,
    fact: ([file, level, keys, bytes]) => ({
      kind: 'generated',
      file: Number(file),
      level: level === undefined ? -1 : Number(level),
      keys: Number(keys),
      bytes: Number(bytes),
    }),
  },
  {
    words: /^Moved #(\d+) to level-(\d+) (\d+) bytes OK: files\[ ([\d ]+) \]$/,
    fact: ([file, level, bytes, levels]) => ({
      kind: 'moved',
      file: Number(file),
      level: Number(level),
      bytes: Number(bytes),
      levels: counts(levels),
    }),
  },
  {
    words: /^Expanding@(\d+) \d+\+\d+ \(.*\) to (\d+)\+(\d+) \(.*\)$/,
    fact: ([level, upper, lower]) => ({
      kind: 'expanding',
      level: Number(level),
      files: [Number(upper), Number(lower)],
    }),
  },
  {
    // A real last key is quoted and numbered, so these words mean that there is none.
    words: /^Manual compaction at level-(\d+) from .*; will stop at (.*)$/,
    fact: ([level, stop]) => ({ kind: 'manual', level: Number(level), merges: stop !== '(end)' }),
  },
  {
    words: /^compacted to: files\[ ([\d ]+) \]$/,
    fact: ([levels]) => ({ kind: 'summary', levels: counts(levels) }),
  },
  {
    words: /^Delete type=(\d+) #(\d+)$/,
    fact([type, file]) {
      const name = FILE_TYPES[Number(type)];
      return name === undefined ? null : { kind: 'deleted', type: name, file: Number(file) };
    },
  },
  {
    words: /^Recovering log #(\d+)$/,
    fact: ([log]) => ({ kind: 'recovering', log: Number(log) }),
  },
  {
    words: /^Current memtable full; waiting\.\.\.$/,
    fact: () => ({ kind: 'stalled', by: 'memtable' }),
  },
  {
    words: /^Too many L0 files; waiting\.\.\.$/,
    fact: () => ({ kind: 'stalled', by: 'level 0' }),
  },
];

function counts(text: string | undefined): readonly number[] {
  return (text ?? '').trim().split(/ +/).map(Number);
}

/**
 * Date, time and thread, as util/posix_logger.h writes them; Windows leaves the space differently.
 * Chromium's logger writes three digits of the second's fraction.
 */
const STAMP = /^(\d{4})\/(\d\d)\/(\d\d)-(\d\d):(\d\d):(\d\d)\.(\d{6}|\d{3}) +[0-9a-fA-Fx]+ +/;
/** goleveldb writes the time of the day alone. */
const GOLEVELDB_STAMP = /^\d\d:\d\d:\d\d\.\d{6} \w+@\w+ /;

/** Characters that are read between two reports. */
const REPORT_LENGTH = 1 << 18;

export interface ReadLog {
  readonly events: readonly LogEvent[];
  /** Whether any line has a stamp, so that there is a LOG, whoever wrote it. */
  readonly isStamped: boolean;
}

/** The same in pieces; reports the characters that are read. */
export function* readingLog(text: string): SlicedTask<number, ReadLog> {
  const events: LogEvent[] = [];
  let [line, reported, isStamped] = [0, 0, false];
  for (let from = 0; from < text.length; ) {
    const newline = text.indexOf('\n', from);
    const to = newline < 0 ? text.length : newline;
    line++;
    const written = text.slice(from, to).trimEnd();
    isStamped ||= STAMP.test(written) || GOLEVELDB_STAMP.test(written);
    const event = parseLine(written, line);
    if (event !== null) events.push(event);
    from = to + 1;
    if (from - reported >= REPORT_LENGTH) {
      reported = from;
      yield from;
    }
  }
  return { events, isStamped };
}

function parseLine(text: string, line: number): LogEvent | null {
  const stamp = STAMP.exec(text);
  const fact = parseFact(stamp === null ? text : text.slice(stamp[0].length));
  return fact && { line, micros: stamp === null ? null : microsOf(stamp), ...fact };
}

/** What a line says after its stamp. */
export function parseFact(words: string): LogFact | null {
  for (const pattern of PATTERNS) {
    const found = pattern.words.exec(words);
    if (found !== null) return pattern.fact(found.slice(1));
  }
  return null;
}

/** Microseconds since 1970 of a stamp’s six fields and its fraction, in the store’s own time zone. */
export function microsOf(stamp: RegExpExecArray): number {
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
