/** Names from code, such as `gc_grace_seconds`, which a page has to contain letter for letter. */

const TOKEN = /[\p{L}\p{N}_]+(?:[.-][\p{L}\p{N}_]+)*/gu;
/** Punctuation that makes a word a name even in a sentence. */
const CODE_PUNCTUATION = /_|\p{L}\.\p{L}{2}/u;
/** Ordinary words and products are written like this too, so these count only as a whole query. */
const DASH_OR_CAMEL_CASE = /\S[.-]\S|[\p{Ll}\p{N}]\p{Lu}|\p{Lu}{2}\p{Ll}{2}/u;

/** Returns the name that a query asks for, in lower case; `null` if it has none. */
export function findName(query: string): string | null {
  const tokens = query.match(TOKEN) ?? [];
  const name = tokens.find(
    (token) =>
      CODE_PUNCTUATION.test(token) || (tokens.length === 1 && DASH_OR_CAMEL_CASE.test(token)),
  );
  return name?.toLowerCase() ?? null;
}

/** Lists the words that have a name, alone or as in `--name=1` and `options.name`. */
export function findNamePositions(words: readonly string[], name: string): number[] {
  const escaped = name.replaceAll('.', '\\.');
  const pattern = new RegExp(`(?<![\\p{L}\\p{N}_])${escaped}(?![\\p{L}\\p{N}_])`, 'iu');
  return words.flatMap((word, at) => (pattern.test(word) ? [at] : []));
}
