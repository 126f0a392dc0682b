import type { Value } from '../../engine/values.ts';
import type { StatementSource } from './split-statements.ts';

const TABLE_BORDER = /^[\s|+-]+$/;
const FOOTER = /^\(?\d+ rows?\b|^(?:query ok|empty set|time:|run time)/i;

const parseCell = (text: string): Value => {
  const trimmed = text.trim();
  if (/^(null)?$/i.test(trimmed)) return null;
  if (/^(t|f|true|false)$/.test(trimmed)) return trimmed.startsWith('t');
  return /^-?\d{1,15}(\.\d+)?$/.test(trimmed) ? Number(trimmed) : trimmed;
};

/** Parses the result table printed below a query; `null` unless it has exactly one row. */
export function parseOutputRow({ output }: StatementSource): readonly Value[] | null {
  const lines = output.filter((line) => !TABLE_BORDER.test(line) && !FOOTER.test(line.trim()));
  const hasHead = output.some((line) => TABLE_BORDER.test(line) && line.includes('-'));
  const rows = hasHead ? lines.slice(1) : lines;
  if (rows.length !== 1) return null;
  return rows[0]!
    .replace(/^\s*\||\|\s*$/g, '')
    .split('|')
    .map(parseCell);
}
