/** Source of a pattern for the `WITH` of a common table expression, whose name may be quoted. */
export const CTE_START =
  'with(?=\\s*$|\\s+(?:recursive\\s+)?(?:"[^"]*"|`[^`]*`|\\[[^\\]]*\\]|[^\\s(]+)\\s*(?:$|--|/\\*|\\(|as\\b))';

/** Ending at which a statement is incomplete. */
export const OPEN_END =
  /(?:[(,=<>+*/|-]|\b(?:select|from|where|and|or|set|into|values|in|exists|any|by|on|then|else|when|as|for|key|do|between|not|like))\s*$/i;

export const countOpenParentheses = (sql: string): number =>
  (sql.replace(/'[^']*'/g, '').match(/\(/g)?.length ?? 0) -
  (sql.replace(/'[^']*'/g, '').match(/\)/g)?.length ?? 0);
