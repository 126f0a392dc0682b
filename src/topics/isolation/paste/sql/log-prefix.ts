import { CTE_START, countOpenParentheses, OPEN_END } from './syntax.ts';

/** Query that has no semicolon yet. */
export interface OpenQuery {
  /** End of its text, without comments, and with `_` for each literal and quoted name. */
  readonly tail: string;
  readonly openParentheses: number;
}

/** Number of characters at the end of a text that are examined, which keeps long texts fast. */
const TAIL_LENGTH = 200;

/** Words that begin a statement. */
const KEYWORDS = `select|insert|replace|update|delete|${CTE_START}|merge\\s+into|explain(?=\\s*\\()|begin|start transaction|commit|rollback|abort|end|savepoint|release|set|lock|alter|create|call|truncate`;
/** Rest of a label of Rails, whose model may have the name of a keyword: `Call Load (0.4ms)`. */
const RAILS_ACTION = ' \\w+\\?? \\([\\d.]+ms\\)';
const KEYWORD = new RegExp(`(?<![\\w."])(?:${KEYWORDS})\\b(?!${RAILS_ACTION})`, 'gi');
/** End of a log prefix. SQL can have the same tokens before a keyword, as in `(a, b) SELECT`. */
const LOG_PREFIX_END = /(?:[:>)\]]|\s-|\bquery|\t|\d\d:\d\d:\d\d(?:[.,]\d+)?Z?\s)\s*$/i;
/** Colon or duration, which SQL has before a keyword only in a literal or a comment. */
const LABEL_END = /(?::\s|\([\d.]+ ?ms\))\s*$/;
/** Start of a literal or a comment, or the end of a statement. An apostrophe in a word is none. */
const SQL_DELIMITER = /["`;#]|'(?!(?:s|t|d|m|re|ve|ll) )|--|\/\*|\$\$/;

const QUERY_START = /^\s*(?:select|insert|update|delete)\b/i;
/** Statement, or the assignment of a query's result. */
const STATEMENT_START = new RegExp(
  `^\\s*(?:(?:${KEYWORDS}|explain|copy|drop|perform|declare)(?:[\\s;]|$)|(?:\\w+\\s+)?[$@]?[\\w.]+\\s*:?=\\s*\\(?\\s*select\\b)`,
  'i',
);
/** Condition of the program. A sentence starts with `If` instead. */
const BRANCH_START = /^\s*(?:(?:(?:els|else )?if|(?:ELS|ELSE )?IF)[\s(]|(?:else|ELSE):)/;
const CLAUSE_START =
  /^\s*(?:[,)+*]|(?:from|where|and|or|set|values?|(?:order|group)\s+by|having|limit|offset|returning|on|for|(?:\w+\s+){0,2}join|union|into|as|when|then|else|do|using)(?:[\s(]|$))/i;
/** Words that only a statement has, wherever they are in a line. */
const EMBEDDED_STATEMENT = new RegExp(
  `(?<![\\w."])(?:${CTE_START}(?=.*\\bas\\b)|(?:insert|replace|merge)\\s+(?:ignore\\s+)?into\\s|update\\s+\\S+\\s+set\\s|delete\\s+from\\s|select\\s.*\\sfrom\\s)`,
  'i',
);

const OPEN_STATEMENT_START = new RegExp(
  `^\\s*(?:select|insert|replace|update|delete|${CTE_START})\\b`,
  'i',
);
/** INSERT without its rows, UPDATE without SET, or WITH without a statement in it. */
const STATEMENT_HEAD =
  /^\s*(?:(?:insert|replace)(?:\s+ignore)?(?:\s+into\s+[^\s(]+(?:\s*\([^()]*\))?)?|update(?:\s+[^\s\d]\S*)?|with\b[^(]*)\s*$/i;
const LITERAL_OR_COMMENT = /'(?:[^'\\]|\\.)*'|"[^"]*"|`[^`]*`|--.*|\/\*.*?\*\/|(?<!\S)#.*/g;

const isLabel = (prefix: string): boolean => LABEL_END.test(prefix) && !SQL_DELIMITER.test(prefix);

/** Whether a text ends inside a string literal. */
const endsInLiteral = (text: string): boolean =>
  /(?<!\w)'/.test(text.replace(/(?<!\w)[EN]?'[^']*'/g, ''));

const isIncomplete = ({ tail, openParentheses }: OpenQuery): boolean =>
  openParentheses > 0 || OPEN_END.test(tail) || STATEMENT_HEAD.test(tail);

const continuesQuery = (query: OpenQuery | null, line: string): boolean =>
  query !== null && (CLAUSE_START.test(line) || isIncomplete(query));

const appendCode = (query: OpenQuery | null, code: string): OpenQuery => ({
  tail: `${query?.tail ?? ''} ${code}`.slice(-TAIL_LENGTH),
  openParentheses: (query?.openParentheses ?? 0) + countOpenParentheses(code),
});

/** Returns the query that is open after a line without its prefix; `null` if there is none. */
export function trackOpenQuery(query: OpenQuery | null, line: string): OpenQuery | null {
  const parts = line
    .replace(LITERAL_OR_COMMENT, (token) => (/^['"`]/.test(token) ? '_' : ' '))
    .split(';');
  const code = parts.at(-1)!;
  if (parts.length === 1 && code.trim() === '') return query;
  if (parts.length === 1 && continuesQuery(query, code)) return appendCode(query, code);
  return OPEN_STATEMENT_START.test(code) ? appendCode(null, code) : null;
}

/**
 * Finds the text that a logger wrote before the statement in a line; `null` if there is none.
 * `query` is the one that the lines above leave open.
 */
export function findLogPrefix(line: string, query: OpenQuery | null): string | null {
  if (QUERY_START.test(line) || BRANCH_START.test(line)) return null;
  const prefix = [...line.matchAll(KEYWORD)]
    .map(({ index }) => line.slice(0, index))
    .find((before) => before.trim() !== '' && LOG_PREFIX_END.test(before.slice(-TAIL_LENGTH)));
  if (prefix !== undefined && isLabel(prefix)) return prefix;
  if (STATEMENT_START.test(line) || continuesQuery(query, line)) return null;
  if (prefix === undefined || endsInLiteral(prefix)) return null;
  // After a prefix of an unknown format, the keyword that was found is inside the statement.
  return prefix.slice(0, EMBEDDED_STATEMENT.exec(prefix)?.index);
}
