import { cleanText } from '#paste/text.ts';
import { findLogPrefix, type OpenQuery, trackOpenQuery } from './log-prefix.ts';

/** Line of a pasted text without prompt, log prefix and parameter list. */
export interface StrippedLine {
  readonly number: number;
  readonly text: string;
  /** Prompt or log prefix before a statement that starts here; `null` if none. */
  readonly prefix: string | null;
  readonly isPrompt: boolean;
  /** Values for the parameters of the statement, in their order or by name, as SQL. */
  readonly values: ParameterValues | null;
}

export type ParameterValues = readonly string[] | Readonly<Record<string, string>>;

/** `shop=*#`, `mysql>`, `MariaDB [shop]>`, `root 10:41:07 [print]>`. */
const PROMPT = /^\s*(?:[\w.-]+=[*!?]?[#>]|(?:mysql|sqlite)>|[^'"();]{0,60}\[[\w()]*\]>)\s*/i;
/** `shop-*#`, `shop(#`, `->`. */
const CONTINUATION_PROMPT = /^\s*(?:->|\.\.\.>|[\w.-]+[-'"(][*!?]?[#>])\s?/;
/** `data->'key'` and `data->>'key'`, which resemble a prompt of psql. */
const JSON_ACCESS = /^\s*[\w.]*->(?:>|\s*'[^']*'\s*(?:[-=<>:]|is\b))/i;

const toSqlLiteral = (text: string): string => {
  const plain = text.trim().replace(
    /^datetime\.\w+\((\d+), (\d+), (\d+).*\)$/,
    (_, ...parts) =>
      `'${(parts as string[])
        .slice(0, 3)
        .map((part) => part.padStart(2, '0'))
        .join('-')}'`,
  );
  if (/^(none|nil|null)$/i.test(plain)) return 'null';
  if (/^-?\d+(\.\d+)?$|^(true|false)$/i.test(plain)) return plain;
  return `'${plain.replace(/^[bu]?(['"])(.*)\1$/, '$2').replaceAll("'", "''")}'`;
};

/** Splits at commas outside quotes and brackets. */
const splitList = (text: string): readonly string[] =>
  (text.match(/(?:'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"|\([^()]*\)|\[[^[\]]*\]|[^,'"([])+/g) ?? [])
    .map((part) => part.trim())
    .filter(Boolean);

/** Formats of parameter lists in logs, after a statement or on a separate line. */
const PARAMETER_FORMATS: readonly (readonly [RegExp, (captured: string) => ParameterValues])[] = [
  // Rails: [["id", 4], ["LIMIT", 1]]
  [
    /\s*\[(\[".*\])\]\s*$/,
    (captured) =>
      splitList(captured).map((part) => toSqlLiteral(splitList(part.slice(1, -1))[1] ?? 'null')),
  ],
  // TypeORM: -- PARAMETERS: [35,2]
  [/\s*--\s*parameters:\s*\[(.*)\]\s*$/i, (captured) => splitList(captured).map(toSqlLiteral)],
  // Entity Framework: [Parameters=[@p0='9', @p1='new']]
  [
    /^.*\[parameters=\[(.*)\], commandtype.*$/i,
    (captured) =>
      Object.fromEntries(
        [...captured.matchAll(/@(\w+)='([^']*)'/g)].map(([, name, value]) => [
          name,
          toSqlLiteral(value!),
        ]),
      ),
  ],
  // PostgreSQL: DETAIL:  parameters: $1 = '3', $2 = NULL. Numbers are quoted as well.
  [
    /^.*detail:\s+parameters:\s*(.*)$/i,
    (captured) =>
      splitList(captured).map((part) =>
        toSqlLiteral(
          part.replace(/^\$\d+\s*=\s*/, '').replace(/^'(-?(?:0|[1-9]\d{0,14})(?:\.\d+)?)'$/, '$1'),
        ),
      ),
  ],
  // SQLAlchemy: [cached since 12.4s ago] (2, datetime.date(2026, 9, 2))
  [
    /^.*\[(?:cached since|generated in|no key|raw sql)[^\]]*\]\s*\((.*)\)\s*$/,
    (captured) => splitList(captured).map(toSqlLiteral),
  ],
];
/** Django writes the values into the statement, and once more behind it. */
const ARGS = /;?\s*args=(?:\(.*\)|\[.*\]|none)(?:;\s*alias=\w+)?\s*$/i;
/** Ecto: `… LIMIT 1 [1, 6]`. */
const BRACKETS = /(?<=\S)\s+\[([^[\]]*)\]\s*$/;

function extractParameters(text: string): {
  readonly rest: string;
  readonly values: ParameterValues | null;
} {
  for (const [pattern, parse] of PARAMETER_FORMATS) {
    const match = pattern.exec(text);
    if (match) return { rest: text.replace(pattern, ''), values: parse(match[1]!) };
  }
  const plain = text.replace(ARGS, '');
  const ecto = BRACKETS.exec(plain);
  const isList = ecto && (/\$\d/.test(plain) || /^\s*(begin|commit|rollback)\b/i.test(plain));
  if (!isList) return { rest: plain, values: null };
  return { rest: plain.replace(BRACKETS, ''), values: splitList(ecto[1]!).map(toSqlLiteral) };
}

const HTML_ENTITIES: Readonly<Record<string, string>> = {
  lt: '<',
  gt: '>',
  amp: '&',
  quot: '"',
  '#39': "'",
};
const withoutHtml = (text: string): string =>
  /<(pre|code|p|br|div|span)\b/i.test(text)
    ? text
        .replace(/<br\s*\/?>/gi, '\n')
        .replace(/<\/?(pre|code|p|div|span|b|i|em|strong)\b[^>]*>/gi, '')
        .replace(/&(lt|gt|amp|quot|#39);/g, (_, name: string) => HTML_ENTITIES[name]!)
    : text;

/** Keeps only the contents of Markdown code fences, if there are any, preserving line numbers. */
function extractCodeFences(text: string): string {
  const blocks = [...text.matchAll(/^[ \t]*(?:```|~~~)[^\n]*\n([\s\S]*?)^[ \t]*(?:```|~~~)/gm)];
  if (blocks.length === 0) return text;
  let [kept, from] = ['', 0];
  for (const { 0: all, 1: inner, index } of blocks) {
    const before = text.slice(from, index + all.indexOf('\n'));
    kept += `${before.replace(/[^\n]/g, '')}\n${inner}`;
    from = index + all.length;
  }
  return kept;
}

const INLINE_SQL = /`((?:select|insert|update|delete)\s[^`]+|begin;?|commit;?)`/gi;

/** Turns a sentence with SQL in backticks into those statements, and its prose into a comment. */
function extractInlineCode(line: string): string {
  const statements = [...line.matchAll(INLINE_SQL)].map(([, sql]) => sql!.replace(/;?\s*$/, ';'));
  if (statements.length === 0 || /^\s*(?:--|#|select|insert|update|delete)/i.test(line))
    return line;
  const prose = line.replace(INLINE_SQL, '').trim();
  return `${statements.join(' ')}${prose && ` -- … ${prose}`}`;
}

/** Whether over two thirds of the non-blank lines match; the user may have added some. */
const mostLinesMatch = (lines: readonly { readonly text: string }[], pattern: RegExp): boolean => {
  const nonBlank = lines.filter(({ text }) => text.trim() !== '');
  return 3 * nonBlank.filter(({ text }) => pattern.test(text)).length > 2 * nonBlank.length;
};

const isPatch = (lines: readonly { readonly text: string }[]): boolean =>
  mostLinesMatch(lines, /^[+-]/) && lines.some(({ text }) => /^\+\s*\w/.test(text));

/** Removes the prompt or log prefix and the parameter list of one line. */
function stripLine(content: string, query: OpenQuery | null): Omit<StrippedLine, 'number'> {
  if (/^\s*(--|#|\/\*)/.test(content))
    return { text: content, prefix: null, isPrompt: false, values: null };
  const { rest, values } = extractParameters(content);
  if (JSON_ACCESS.test(rest)) return { text: rest, prefix: null, isPrompt: false, values };
  const [prompt] = PROMPT.exec(rest) ?? [];
  if (prompt) return { text: rest.slice(prompt.length), prefix: prompt, isPrompt: true, values };
  if (CONTINUATION_PROMPT.test(rest))
    return { text: rest.replace(CONTINUATION_PROMPT, ''), prefix: null, isPrompt: true, values };
  const prefix = findLogPrefix(rest, query);
  return { text: rest.slice(prefix?.length ?? 0), prefix, isPrompt: false, values };
}

/** Removes HTML, diff markers, line numbers, prompts and log prefixes from pasted SQL. */
export function stripDecorations(pasted: string): readonly StrippedLine[] {
  const code = extractCodeFences(withoutHtml(pasted)).split('\n').map(extractInlineCode);
  const { lines } = cleanText(code.join('\n'));
  const patch = isPatch(lines);
  const numbered = mostLinesMatch(lines, /^\s*\d+[:.)]?\s+\S/);
  let query: OpenQuery | null = null;
  return lines.map(({ number, text }): StrippedLine => {
    const content = patch
      ? text.replace(/^[+-]/, '')
      : numbered
        ? text.replace(/^\s*\d+[:.)]?\s+/, '')
        : text;
    const line = stripLine(content, query);
    query = trackOpenQuery(line.prefix === null ? query : null, line.text);
    return { number, ...line };
  });
}
