import { group } from 'd3-array';
import { isNegation } from '#paste/games/meaning.ts';
import { isGroup } from '#paste/games/members.ts';
import { MAX_LINE_LENGTH, NotationError, removeQuotes } from '#paste/games/statements.ts';
import type { Line } from '#paste/text.ts';
import type { Move } from './moves.ts';

/** Compares the values that the parser has read with what the reader has typed in their place. */

interface Occurrence {
  readonly line: Line;
  readonly value: string;
  readonly isReport: boolean;
}

/** Text up to the punctuation that introduces an operand, such as `accept(`, `1:` or `v=`. */
const INTRODUCTION =
  /^.*(?:[\s,]|(?:accept|propos|vot|promis|chosen|decid)[\w!-]* ?[([{<:=]+|\d[)>]?[:;]|\d[)\]>][([<]|(?<![\w.])(?:v_?a?|val|value) ?[=:])/i;
const CLOSING_BRACKET = /[)\]}>]/g;

const fold = (text: string): string => text.normalize('NFKC').toLowerCase();
const count = (text: string, pattern: RegExp): number => text.match(pattern)?.length ?? 0;

/** Removes a line's comment, recipients, quotes and emphasis, and keeps all other punctuation. */
const getPayload = ({ text }: Line): string =>
  removeQuotes(
    text
      .trim()
      .slice(0, MAX_LINE_LENGTH)
      .normalize('NFC')
      .replaceAll(/[\uff01-\uff5e]/g, fold)
      .replaceAll('⟨', '<')
      .replaceAll('⟩', '>')
      .replace(/\s(?:#(?!\d)|\/\/|--)[^)\]]*$/, '')
      .replace(/((?:accept|propos|vot).*?) to (?!propose|choose|write).*/i, '$1')
      .replaceAll(/(\*\*|`)(.+?)\1/g, '$2')
      .replaceAll(/-{1,2}>{1,2}|=>|→/g, ' '),
    '',
  );

/** Finds the start and end of the last word that the parser can have read as `value`. */
function locate(text: string, value: string): readonly [number, number] | null {
  const folded = fold(value);
  const starts = [...text.matchAll(/(?<![\p{L}\d])\S/gu)].map(({ index }) => index);
  for (const start of starts.reverse()) {
    let end = start + 1;
    if (!fold(text.slice(start)).startsWith(folded)) continue;
    while (!fold(text.slice(start, end)).startsWith(folded)) end += 1;
    if (!/^[._-]?[\p{L}\d]/u.test(text.slice(end))) return [start, end];
  }
  return null;
}

/** Returns a value with the punctuation that is attached to it and is no part of the message. */
function findWrittenForm({ line, value, isReport }: Occurrence): string {
  const text = getPayload(line);
  const [start, end] = locate(text, value) ?? [];
  if (start === undefined) return value;
  const head = text.slice(0, start);
  const countOpen = (part: string): number => count(part, /[([{<]/g) - count(part, CLOSING_BRACKET);
  const attached = head.replace(INTRODUCTION, '');
  // A report often has brackets of its own, and a sentence may have a value in parentheses.
  const isEnclosed = isReport || (attached === '(' && countOpen(head) === 1);
  const prefix = isEnclosed ? attached.replace(/^[([{<]+/, '') : attached;
  const open = countOpen(head.slice(0, head.length - prefix.length));
  const [tail] = /^[^\s,]*/.exec(text.slice(end))!;
  const closers = open > 0 ? [...tail.matchAll(CLOSING_BRACKET)].slice(-open) : [];
  const suffix = closers[0] ? tail.slice(0, closers[0].index) : tail.replace(/[:;].*|[.!]$/, '');
  return prefix + text.slice(start, end) + suffix;
}

/** Tests whether a value is more likely a word of prose, as in `accept(2) later` and `A accepts nothing`. */
function isStrayWord({ line, value }: Occurrence): boolean {
  if (!/^\p{L}{2,}(?:'\p{L}+)?$/u.test(value)) return false;
  if (/^nothing$/i.test(value)) return /\w +nothing\b/i.test(line.text);
  const isProse = isNegation(value) || isGroup(value, []);
  const before = `[)\\]]|(?<!-)>|\\band${isProse ? '|(?:accept|vote)[a-z]*' : ''}`;
  return new RegExp(`(?:${before}) +${value}(?!\\p{L}|\\s*[)\\]>])`, 'iu').test(line.text);
}

/** Throws `NotationError` for a word that is no value, and for two values that would pass as one. */
export function assertValuesAsWritten(moves: readonly Move[], lines: readonly Line[]): void {
  const occurrences = moves.flatMap((move): Occurrence | [] => {
    const value = move.value ?? move.wish ?? move.claim?.value ?? move.report?.at(-1);
    const line = lines.find(({ number }) => number === move.line.number)!;
    return value ? { line, value, isReport: move.report !== undefined } : [];
  });
  for (const uses of group(occurrences, ({ value }) => fold(value)).values()) {
    const first = uses[0]!;
    if (uses.every(isStrayWord)) {
      const predicate = `has “${first.value}” after its step. If that is a value, put it in double quotes.`;
      throw new NotationError(first.line.number, predicate, null);
    }
    const forms = uses.map(findWrittenForm);
    const other = forms.findIndex((form) => form.toLowerCase() !== forms[0]!.toLowerCase());
    if (other < 0) continue;
    throw new NotationError(
      uses[other]!.line.number,
      `has the value “${forms[other]}”, which the check cannot tell from “${forms[0]}” in line ${first.line.number}. Write the same value in the same way, and give different values different letters or digits.`,
      null,
    );
  }
}
