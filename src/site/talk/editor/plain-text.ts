/** Conversion between the lists of a slide and the plain text in which a lecturer edits them. */

type Table = readonly (readonly string[])[];

const splitLines = (text: string): readonly string[] =>
  text.split(/\r\n|[\n\r\v\u2028\u2029]/).filter((line) => line.trim() !== '');

/** Reads one entry from each line. A slide draws its own bullets, so pasted ones are removed. */
export const parseList = (text: string): readonly string[] =>
  splitLines(text).map((line) => line.replace(/^\s*[•▪◦*-]\s+/, '').trim());

export const formatList = (list: readonly string[] = []): string => list.join('\n');

const MARKDOWN_ROW = /^\s*\|(.*)\|\s*$/;
const MARKDOWN_RULE = /^\s*:?-{3,}:?\s*(\|\s*:?-{3,}:?\s*)*$/;

/** Splits at tabs, as a spreadsheet copies a row, or else at vertical bars without a backslash. */
const splitCells = (line: string): readonly string[] =>
  line.includes('\t')
    ? line.split('\t')
    : line.split(/(?<!\\)\|/).map((cell) => cell.replaceAll('\\|', '|'));

/** Reads one row from each line, and fills short rows with empty cells. */
export function parseTable(text: string): Table | undefined {
  const lines = splitLines(text);
  const hasBorders = lines.every((line) => MARKDOWN_ROW.test(line));
  const rows = lines
    .map((line) => (hasBorders ? line.replace(MARKDOWN_ROW, '$1') : line))
    .filter((line, i) => i !== 1 || !MARKDOWN_RULE.test(line))
    .map(splitCells);
  if (rows.length === 0) return undefined;
  const length = Math.max(...rows.map((row) => row.length));
  return rows.map((row) => Array.from({ length }, (_, i) => row[i]?.trim() ?? ''));
}

export const formatTable = (table: Table = []): string =>
  table.map((row) => row.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')).join('\n');
