import type { Line } from '#paste/text.ts';
import { parseGoLevelDBLine } from './goleveldb.ts';
import { parseLevelDBLine } from './leveldb.ts';
import { createContent, type LineContent } from './line-content.ts';
import { parseOptionLine } from './options.ts';
import { parseOtherProgramLine } from './other-programs.ts';
import { parseError, parsePartialStall, parseRocksDBLine } from './rocksdb.ts';
import { type StampedLine, splitStamp, stripSourcePrefix } from './source.ts';
import { parseStatisticsLine } from './statistics.ts';

/** Content of a line, with its source and timestamp. */
export interface ParsedLine {
  readonly content: LineContent;
  readonly line: StampedLine;
  /** Microseconds since midnight for goleveldb, else since 1970; `null` without a timestamp. */
  readonly at: number | null;
}

/** Longer lines are parsed only as RocksDB's, whose events can exceed this. */
const MAX_LINE_CHARS = 5_000;
/** Options of RocksDB’s tables, in the head of its LOG. */
const OPTION = /^ {2,4}[a-z]\w+ ?: ?\S*$/;
/** Failures that are not understood. */
const SEVERE = /\[(?:ERROR|FATAL)\]|IO error: /;

const STORE_FILE_ERROR =
  /IO error: .{0,300}?\b(?:\d{6,}\.(?:ldb|sst)|0\d{5}\.log|MANIFEST-\d{6,})\b/;

/** Whether a line has an I/O error on a table, WAL or manifest, which identifies an LSM store. */
export const hasStoreFileError = (text: string): boolean =>
  STORE_FILE_ERROR.test(text.slice(0, MAX_LINE_CHARS));

function parseContent(line: StampedLine): Pick<ParsedLine, 'content' | 'at'> | null {
  const { body, at } = line;
  const logged =
    parseRocksDBLine(body) ?? (body.length > MAX_LINE_CHARS ? null : parseLevelDBLine(body));
  if (logged) return { content: logged, at };
  if (body.length > MAX_LINE_CHARS) return null;
  if (at !== null) {
    const error = parseError(body);
    return error && { content: error, at };
  }
  const go = parseGoLevelDBLine(body);
  if (go) return go;
  const other = parseStatisticsLine(body) ?? parseOtherProgramLine(body);
  if (other) return { content: other, at };
  // Without a timestamp, an error is attributed only if it has RocksDB's markers or a store's file.
  const error = parseError(body);
  return error && (error.implementation || hasStoreFileError(body)) ? { content: error, at } : null;
}

/** Parses a complete line; `null` if it is unrecognised or truncated. */
export function parseLine(text: string): ParsedLine | null {
  const line = splitStamp(text);
  const parsed = parseContent(line);
  if (parsed) return { ...parsed, line };
  const bare = line.at === null ? stripSourcePrefix(line) : null;
  const inner = bare && parseContent(bare);
  return inner ? { ...inner, line: bare! } : null;
}

/** Fallback for a line that could not be parsed whole or rejoined. */
function parsePartialLine(text: string): ParsedLine | null {
  const line = splitStamp(text);
  const part = parsePartialStall(line.body) ?? parseOptionLine(line.body);
  if (part) return { content: part, line, at: line.at };
  if (OPTION.test(text))
    return { content: createContent(null, 'an option of the store'), line, at: null };
  if (line.at === null || SEVERE.test(line.body)) return null;
  return { content: createContent(null, 'another line of the LOG'), line, at: line.at };
}

/** Lines of a store that matter, and are long enough to be broken. */
const WRAPPABLE_LINE =
  /\d{4}\/\d\d\/\d\d-\d\d:|writes because|\bstalls? ?(?:\(count\))?: |\b(?:db|memdb|table)@/i;
/** Pieces into which a chat or a terminal may have broken a line. */
const MAX_EVENT_FRAGMENTS = 30;
const MAX_TEXT_FRAGMENTS = 5;

/**
 * Parses the line at an index. If it was wrapped, rejoins it with the following lines that have no
 * timestamp and do not parse alone. `lineCount` is the number of lines consumed.
 */
export function parseWrappedLine(
  lines: readonly Line[],
  index: number,
): { readonly parsed: ParsedLine | null; readonly lineCount: number } {
  const { text } = lines[index]!;
  const whole = parseLine(text);
  if (whole) return { parsed: whole, lineCount: 1 };
  if (WRAPPABLE_LINE.test(text)) {
    let joined = text;
    const maxFragments = text.includes('EVENT_LOG') ? MAX_EVENT_FRAGMENTS : MAX_TEXT_FRAGMENTS;
    for (let lineCount = 2; lineCount <= maxFragments; lineCount++) {
      const next = lines[index + lineCount - 1]?.text;
      if (!next || splitStamp(next).at !== null || parseLine(next)) break;
      // A blank at the end of a line is gone by now.
      const parsed = parseLine(joined + next) ?? parseLine(`${joined} ${next}`);
      if (parsed) return { parsed, lineCount };
      joined += next;
    }
  }
  return { parsed: parsePartialLine(text), lineCount: 1 };
}
