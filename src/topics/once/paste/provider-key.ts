/** Follows the idempotency key of a charge through a handler's variables. */

/** Expressions that were assigned to each variable, or passed to its setters. */
export type Variables = Map<string, string>;

/** Stands in `Variables` for the ID of a row that each attempt inserts anew. */
export const NEW_ROW = 'generatedRowId';

const FRESH =
  /uuid\w*[(.:]|guid|random|nanoid|cuid|ulid|uniqid|\bv4\(|\bnow\b|\btime\(|new Date|millis|generate|attempt|retr(?:y|ies)/i;
const PARAMETER =
  /(?:idempotency[-_]?key|paypal-?request-?id)\b["']?(?:\]? ?(?:=>|[:=(]) ?|(?<=["']), )?([^,]*)/i;
const STABLE =
  /(?:event|evt|order|invoice|message|msg|purchase|payment|booking|cart|checkout|session|intent|job)[\w"'[\]>.()-]{0,24}id|idempoten|\bkey\b/i;
const MAX_EXPANSIONS = 4;

export function recordAssignment(
  variables: Variables,
  text: string,
  value?: string,
): readonly string[] {
  const [, left, right] =
    /^([^=(]+?) ?:?=(?![=>]) ?(.*)$/.exec(text) ?? /^(\w+)\.([Ss]et\w+\(.*)$/.exec(text) ?? [];
  if (!left) return [];
  const field = /^\$?(\w+)(?:\.|->|\[)(.*)$/.exec(left);
  const names = field
    ? [field[1]!]
    : (left.replace(/^(?:const|let|var|final) |^[A-Z][\w<>]* (?=\w)|: \w+$/g, '').match(/\w+/g) ??
      []);
  for (const name of names)
    variables.set(
      name,
      `${variables.get(name) ?? ''}, ${field ? `${field[2]} = ` : ''}${value ?? right}`.slice(
        -2000,
      ),
    );
  return names;
}

const listNames = (text: string): readonly string[] =>
  text.replace(/(["'])[\w :-]*\1/g, '').match(/(?<![.\w]|->)\w+/g) ?? [];

/** Lists an expression and the definitions of the variables on which it depends. */
function expand(variables: Variables, expression: string): readonly string[] {
  const texts = new Set([expression]);
  for (let i = 0; i < MAX_EXPANSIONS; i++)
    for (const name of [...texts].flatMap(listNames)) texts.add(variables.get(name) ?? '');
  return [...texts];
}

/** Tests whether an expression has another value in each attempt. */
export const isFresh = (variables: Variables, expression: string): boolean =>
  expand(variables, expression).some((text) => FRESH.test(text));

/** `unclear`: a key is passed, but it may not identify the payment. */
export function classifyProviderKey(
  variables: Variables,
  call: string,
): 'none' | 'fresh' | 'stable' | 'unclear' {
  const options = expand(variables, call).map((text) =>
    text
      .replace(
        /metadata["']? ?(?:=>|[:=]) ?[^{[,]*(?:\[string\]string)?[{[][^}\]]*|metadata\([^)]*/gi,
        '',
      )
      .replace(
        /(?:headers?|get\w*|META)[.[(]+["'][\w-]+["']|(?:body|params|data|req\w*)(?:\.|\[[:"'])idempotency\w*/gi,
        'key',
      ),
  );
  const match = options.map((text) => PARAMETER.exec(text)).find(Boolean);
  if (!match) return 'none';
  const value = /^\s*(?:[})]|$)/.test(match[1]!) ? match[0] : match[1]!;
  if (isFresh(variables, value)) return 'fresh';
  const sources = expand(variables, value).filter(Boolean);
  const isAlias = /^\W*\w+\W*$/.test(value) && sources.length > 1;
  return STABLE.test((isAlias ? sources.slice(1) : sources).join()) ? 'stable' : 'unclear';
}
