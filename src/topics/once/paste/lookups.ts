import { getTarget, SQL_WRITE } from './calls.ts';
import type { Statement } from './statements.ts';

/** Recognises a look-up of a row, the test of its result, and writes to the same table. */

const SQL_LOOKUP = /\bselect\b.*?\bfrom "?(?:\w+\.)?(\w+)/i;
const BUILDER_LOOKUP = /\b(?:knex|db|trx|from|table|query|select|collection)\(["']?(\w+)["']?\)\./;
const MODEL_LOOKUP =
  /(\w+)(?:\.objects|\.query)?(?:\.|::|->)(?:find|exists|filter|where|count|first|any|get)\w*[?!]?\(/i;
/** Words of a condition that test no more than whether a row exists. */
const EXISTENCE =
  /^(?:else|if|elif|elsif|unless|not|is|None|null|nil|undefined|true|false|0|len|length|rows|rowCount|count|exists|any|present|isPresent|empty|isEmpty|blank|errors|Is|sql|pgx|ErrNoRows)$/;
const ABSENCE =
  /^unless|(?<!\w)!(?!=)|\bnot\b|\bNone\b|[<=]= ?(?:0|false)\b|\b(?:null|nil|undefined)\b|empty|blank|ErrNoRows|!=(?!=? ?0)|^(?=.*\berr\b.*\bnil\b)/gi;

const toTable = (name: string): string =>
  name
    .toLowerCase()
    .replaceAll('_', '')
    .replace(/(?:repository|repo|model|dao)$/, '')
    .replace(/s$/, '');

/** Returns the table in which a statement looks for a row; `null` if it is no look-up. */
export function findLookupTable(text: string): string | null {
  if (/header|\breq(?:uest)?\b\.\w*\.?get|redis|cache|or_?(?:create|throw|fail)/i.test(text))
    return null;
  const name = [SQL_LOOKUP, BUILDER_LOOKUP, MODEL_LOOKUP]
    .map((form) => form.exec(text)?.[1])
    .find(Boolean);
  const isAccessor =
    /\.get\w*\(/.test(text) && !/objects|query|find|select|exists|repo/i.test(text);
  return name && !isAccessor ? toTable(name) : null;
}

/** Lists the names of which one is the table that a statement writes. */
export function listWrittenTables({ text, code }: Statement): readonly string[] {
  const target =
    SQL_WRITE.exec(text)?.[1] ?? /\b(?:add|persist|create)\(&?(\w+)\)/i.exec(code)?.[1] ?? '';
  return (
    `${target} ${SQL_WRITE.test(text) ? '' : getTarget(text)}`.match(/\w+/g)?.map(toTable) ?? []
  );
}

/** Tests whether a condition asks only if the result in the variable `name` has a row. */
export const testsExistence = (code: string, name: string): boolean =>
  (code.match(/\w+/g) ?? []).every((word) => word === name || EXISTENCE.test(word));

/** Removes the arguments of calls, and their parentheses. */
function stripArguments(code: string): string {
  const stripped = code.replace(/(?<=[\w?])(?<!\bif)\([^()]*\)/g, '');
  return stripped === code ? code : stripArguments(stripped);
}

/** Tests whether a condition with a look-up in it compares that with nothing but absence. */
export const isPlainTest = (code: string): boolean =>
  !/&&|\|\||\b(?:and|or|[1-9]\d*)\b|</.test(stripArguments(code)) &&
  !/\)\??\.(?!exists|first|count|any|present|is[PE])\w/i.test(code);

/** Tests whether a test of existence holds if the row is there: its negations cancel out. */
export const holdsIfFound = (code: string): boolean =>
  (stripArguments(code).replace('errors.Is', 'ErrNoRows').match(ABSENCE) ?? []).length % 2 === 0;
