import { isNumeric } from '../../../engine/sim/names.ts';
import { formatName } from './format.ts';
import { isVerb } from './keywords.ts';
import { isMark, ListError, type Token } from './tokens.ts';

/** The verbs p, g, d and r. These letters are also common keys: “d 4” may be d=4. */

type Tokens = readonly Token[];

const SHORT_FORMS: ReadonlyMap<string, string> = new Map([
  ['p', 'put'],
  ['g', 'get'],
  ['d', 'delete'],
  ['r', 'scan'],
]);

const findLongForm = (token: Token | undefined): string | undefined =>
  token?.kind === 'word' ? SHORT_FORMS.get(token.text.toLowerCase()) : undefined;

/** Splits a clause at the commas outside its brackets. */
function splitItems(clause: Tokens): readonly Tokens[] {
  const items: Token[][] = [[]];
  let depth = 0;
  for (const token of clause) {
    depth += Number(isMark(token, '( [')) - Number(isMark(token, ') ]'));
    if (depth === 0 && isMark(token, ',')) items.push([]);
    else items.at(-1)!.push(token);
  }
  return items.filter(({ length }) => length > 0);
}

const hasNames = (item: Tokens, count: number): boolean =>
  item.length === count && item.every(({ kind }) => kind !== 'mark');

/** Whether an item, such as “p 10 7” or “g(a)”, makes sense only with a verb at its start. */
function isCertain(item: Tokens): boolean {
  const [first, ...rest] = item;
  const verb = findLongForm(first);
  if (!verb) return false;
  if (isMark(rest[0], verb === 'scan' ? '( [' : '(')) return true;
  if (!hasNames(item, 3) || (verb !== 'put' && verb !== 'scan')) return false;
  const isOperation = (token: Token): boolean =>
    isVerb(token) || (token.kind === 'word' && /^[-?]/.test(token.text) && !isNumeric(token.text));
  return rest.some(({ text }) => isNumeric(text)) && !rest.some(isOperation);
}

/**
 * Replaces short forms by their verbs if one of them cannot be a key. Throws a `ListError` at a letter
 * that the rest of the list leaves open.
 */
export function expandShortForms(clauses: readonly Tokens[]): readonly Tokens[] {
  const items = clauses.filter(([first]) => !isVerb(first!)).flatMap(splitItems);
  const certain = items.filter(isCertain);
  const possible = items.filter(
    (item) => findLongForm(item[0]) && item[1] && item[1].kind !== 'mark',
  );
  const hasRows = items.some(
    (item) => hasNames(item, 2) && !findLongForm(item[0]) && !isVerb(item[0]!),
  );
  // Rows such as “c 3” speak for keys, and certain short forms for verbs. Both or neither is a tie.
  const isTie = hasRows === certain.length > 0;
  const open = possible.find((item) => hasNames(item, 2) && /[gd]/i.test(item[0]!.text));
  if (isTie && open) {
    const [letter, name] = open.map(({ text }) => formatName(text));
    throw new ListError(
      open[0]!,
      `write ${findLongForm(open[0])} ${name}, or ${letter}=${name} for a key and its value.`,
    );
  }
  const usesShortForms = certain.length > 0 && !hasRows;
  const verbs = new Set([...certain, ...(usesShortForms ? possible : [])].map(([first]) => first));
  return clauses.map((clause) =>
    clause.map((token) =>
      verbs.has(token) ? { ...token, text: findLongForm(token)!, typed: token.text } : token,
    ),
  );
}
