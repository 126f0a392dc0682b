import Papa from 'papaparse';
import { formatInteger } from '#core/format.ts';
import type { SlicedTask } from '#core/slices.ts';
import { annotateOtherLine, type LineAnnotation } from '#paste/reading.ts';
import type { Line } from '#paste/text.ts';
import type { ListedOperation } from '../../engine/workloads/types.ts';
import {
  type CsvDialect,
  detectDialect,
  isOperationHeading,
  parseOperationName,
} from './columns.ts';
import { assignKeyNumbers, type KeySpace } from './key-numbers.ts';
import { OPERATION_NAMES, type PackedOperations } from './packed.ts';
import { parseWholeNumber, type ThousandsSeparator } from './whole-number.ts';

/** One row that could not be read, and why. */
export interface CsvError {
  readonly line: number;
  readonly message: string;
}

export interface CsvWorkload extends KeySpace {
  readonly operations: PackedOperations;
}

export interface CsvParseResult {
  readonly workload: CsvWorkload;
  /** Every row that is not among the operations, in order; blank ones aside. */
  readonly errors: readonly CsvError[];
  /** Annotations of the first lines and of every unparsed line. */
  readonly lines: readonly LineAnnotation[];
}

const MAX_VALUE_BYTES = 2 ** 30;
const DIALECT_SAMPLE_LINES = 50;
const LINES_PER_SLICE = 500;
/** Parsing stops at this many errors if they outnumber the operations: the text is no workload. */
const MAX_ERRORS = 1_000;
const MAX_ANNOTATED_OPERATIONS = 1_000;

interface Row {
  readonly line: Line;
  /** `null` where a quotation mark is not closed. */
  readonly cells: readonly string[] | null;
}

/** Rows of a table, some hundred lines at a time; a quoted cell may span several lines. */
function* parseRowBatches(
  lines: readonly Line[],
  { delimiter, headerLineCount }: CsvDialect,
): Generator<readonly Row[], void, void> {
  for (let from = headerLineCount; from < lines.length;) {
    const batch = lines.slice(from, from + LINES_PER_SLICE);
    const text = batch.map((line) => line.text).join('\n');
    const { data, errors } = Papa.parse<string[]>(text, { delimiter, newline: '\n' });
    const rows: Row[] = [];
    let [at, last] = [0, 0];
    for (const cells of data) {
      rows.push({ line: batch[at]!, cells });
      last = at;
      at += text.includes('"') ? cells.join('').split('\n').length : 1;
    }
    if (errors.some(({ code }) => code === 'MissingQuotes')) {
      rows.pop();
      // The quoted cell may end below this batch, if it does not fill one by itself.
      const mayContinue = last > 0 && from + LINES_PER_SLICE < lines.length;
      if (!mayContinue) rows.push({ line: batch[last]!, cells: null });
      from += mayContinue ? last : last + 1;
    } else from += batch.length;
    yield rows;
  }
}

/**
 * Reads operations from a table as spreadsheets write it: an operation, a key, and for a put the
 * length of its value, for a scan the number of keys. Where a row names the columns, they may stand
 * in any order among others. Reports the share that is done.
 */
export function* parseCsv(lines: readonly Line[]): SlicedTask<number, CsvParseResult> {
  const dialect = detectDialect(lines.slice(0, DIALECT_SAMPLE_LINES).map(({ text }) => text));
  // Sharded, since a growing map rehashes all its keys in one task.
  const keyIndexShards = Array.from({ length: 16 }, () => new Map<string, number>());
  const names: string[] = [];
  const ops: number[] = [];
  const keys: number[] = [];
  const sizes: number[] = [];
  const errors: CsvError[] = [];
  const annotations = annotateHeader(lines, dialect);
  for (const rows of parseRowBatches(lines, dialect)) {
    for (const { line, cells } of rows) {
      const row = cells ? readRow(cells, dialect) : 'a quoted field is not closed';
      if (row === null) continue;
      if (typeof row === 'string') {
        const other = annotateOtherLine(line);
        annotations.push(other);
        if (other.status === 'unknown') errors.push({ line: line.number, message: row });
        continue;
      }
      const known =
        keyIndexShards[row.name.charCodeAt(row.name.length - 1) % keyIndexShards.length]!;
      let key = known.get(row.name);
      if (key === undefined) {
        key = names.push(row.name) - 1;
        known.set(row.name, key);
      }
      if (ops.length < MAX_ANNOTATED_OPERATIONS)
        annotations.push({ line: line.number, status: 'read', meaning: describeOperation(row) });
      ops.push(OPERATION_NAMES.indexOf(row.op));
      keys.push(key);
      sizes.push(row.bytes);
    }
    if (errors.length >= MAX_ERRORS && errors.length > ops.length) break;
    yield (rows.at(-1)?.line.number ?? 0) / lines.length;
  }
  const { numbers, ...space } = yield* assignKeyNumbers(names);
  const packed = new Uint32Array(keys);
  yield 1;
  for (let i = 0; i < packed.length; i++) packed[i] = numbers[packed[i]!]!;
  yield 1;
  const operations = { ops: new Uint8Array(ops), keys: packed, bytes: new Uint32Array(sizes) };
  return { workload: { ...space, operations }, errors, lines: annotations };
}

/** Lines above the operations: titles, and the names of the columns. */
const annotateHeader = (lines: readonly Line[], dialect: CsvDialect): LineAnnotation[] =>
  lines
    .slice(0, dialect.headerLineCount)
    .filter(({ text }) => text !== '')
    .map(({ number: line }) => ({ line, status: 'idle', meaning: 'above the operations' }));

interface NamedOperation {
  readonly op: ListedOperation['op'];
  readonly name: string;
  readonly bytes: number;
}

function describeOperation({ op, name, bytes }: NamedOperation): string {
  if (op === 'put') return `put ${name}, ${formatInteger(bytes)} bytes`;
  return op === 'scan' ? `scan ${formatInteger(bytes)} keys from ${name}` : `${op} ${name}`;
}

/** A row's operation, or what is wrong with it; `null` where it is blank. */
function readRow(cells: readonly string[], dialect: CsvDialect): NamedOperation | string | null {
  const { columns, headerColumnCount } = dialect;
  const filled = cells.findLastIndex((cell) => cell.trim() !== '') + 1;
  if (filled === 0) return null;
  if (filled > (headerColumnCount ?? 3))
    return headerColumnCount === null
      ? `there are ${filled} columns, and only op, key and valueBytes are known without a row that names them`
      : `there are ${filled} columns, and only ${headerColumnCount} have a name`;
  const [op, name, size] = [columns.op, columns.key, columns.size].map(
    (column) => cells[column]?.trim() ?? '',
  ) as [string, string, string];
  const known = parseOperationName(op);
  if (headerColumnCount === null && isOperationHeading(op))
    return 'the header has no key column: name one “key”';
  if (known === undefined)
    return op === ''
      ? 'the operation is missing'
      : `"${op.slice(0, 80)}" is not an operation: use put, delete, get or scan`;
  if (name === '') return 'the key is missing';
  const bytes = readSize(known, size, dialect);
  return typeof bytes === 'string' ? bytes : { op: known, name, bytes };
}

/** Spreadsheets write semicolons where the comma is the decimal sign. */
const GROUP_SIGNS: Readonly<Record<string, ThousandsSeparator>> = { ',': ',', ';': '.' };

function readSize(
  op: ListedOperation['op'],
  size: string,
  { delimiter, columns }: CsvDialect,
): number | string {
  const value = parseWholeNumber(size, GROUP_SIGNS[delimiter] ?? null);
  if (op === 'get' || op === 'delete')
    return size === '' || value === 0 ? 0 : `a ${op} has no value, and this one has "${size}"`;
  const what = op === 'put' ? 'length of the value' : 'number of keys to scan';
  if (columns.size < 0) return `the ${what} is missing: no column is named valueBytes`;
  if (size === '') return `the ${what} is missing`;
  if (value === null) {
    const digits = size.replaceAll(/\D/g, '');
    return `the ${what}, "${size}", can be ${digits} or a fraction: write ${digits} if it is that`;
  }
  const least = op === 'put' ? 0 : 1;
  if (value > MAX_VALUE_BYTES)
    return `the ${what}, "${size}", exceeds the limit of ${MAX_VALUE_BYTES}${op === 'put' ? ' (1 GiB)' : ''}`;
  return value >= least
    ? value
    : `the ${what} must be a whole number of at least ${least}, not "${size}"`;
}
