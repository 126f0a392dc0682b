import { splitCharacters } from '#core/names.ts';
import { isNumeric } from '../../../engine/sim/names.ts';
import { ListError, type Token } from './tokens.ts';

/**
 * Keys may follow each other with only spaces between them, so a word of a sentence could pass as a
 * key. These checks refuse it. Their messages suggest no line, since the word may reverse its meaning.
 */

const RANGE_WORD = /^(to|through|thru|till|until|upto|between|-|~)$/i;
const NEGATION = /^(no|not|never|don't|dont|without|except|but|skip)$/i;
const PROSE_WORD =
  /^(from|into|in|at|as|with|of|for|or|if|is|was|should|values?|returns?|returned|gives|yields|equals|results?|expect|expects|expected|now|again|twice|first|next|finally|also|please)$/i;

const NOT_A_KEY =
  'this is not an operation, and may not be a key. Separate keys and operations with commas, and start a comment with #.';

/** Whether a list reads a name as part of a sentence when it stands among others. */
export const isProse = (name: string): boolean =>
  [RANGE_WORD, NEGATION, PROSE_WORD].some((pattern) => pattern.test(name));

type Shape = 'number' | 'letter' | 'word';

const getShape = ({ text }: Token): Shape =>
  isNumeric(text) ? 'number' : splitCharacters(text).length === 1 ? 'letter' : 'word';

/** Whether a name could be a word of a sentence. */
export const isLongWord = (token: Token): boolean =>
  token.kind === 'word' && getShape(token) === 'word';

export function refuseWord(token: Token): never {
  if (RANGE_WORD.test(token.text))
    throw new ListError(
      token,
      'only a scan takes a range. Name each key, with commas between them, and write a value as key=value.',
    );
  if (NEGATION.test(token.text))
    throw new ListError(
      token,
      'a list has only the operations that happen. Omit the others, and put a key with this name in quotes.',
    );
  throw new ListError(token, NOT_A_KEY);
}

/** Refuses a word such as the “to” of “delete a to c”. */
export function checkProse(names: readonly Token[]): void {
  const words = names.filter(({ kind, text }) => kind === 'word' && isProse(text));
  const word = words.find(({ text }) => NEGATION.test(text)) ?? words[0];
  if (word) refuseWord(word);
}

/** Checks the keys of a get or delete that only spaces separate. A known key is always a key. */
export function checkLookups(names: readonly Token[], knownKeys: ReadonlySet<string>): void {
  const unknown = names.filter(({ kind, text }) => kind === 'word' && !knownKeys.has(text));
  const range = unknown.find(({ text }) => /^(\d+-\d+|\p{L}-\p{L})$/u.test(text));
  if (range) refuseWord({ ...range, text: '-', typed: range.text });
  if (names.length === 1) return;
  checkProse(unknown);
  const odd = unknown.find(isLongWord) ?? unknown[0];
  if (odd && new Set(names.map(getShape)).size > 1) refuseWord(odd);
}
