/** Part of a slide's text. */
export interface TextRun {
  readonly text: string;
  readonly isBold: boolean;
}

export const joinRuns = (runs: readonly TextRun[]): string => runs.map(({ text }) => text).join('');

const LETTER = /[\p{L}\p{N}]/u;

/** Returns the index at which a term first occurs as whole words; -1 if it does not. */
function findTerm(text: string, term: string): number {
  for (let at = term ? text.indexOf(term) : -1; at >= 0; at = text.indexOf(term, at + 1))
    if (!LETTER.test((text[at - 1] ?? '') + (text[at + term.length] ?? ''))) return at;
  return -1;
}

function splitText(text: string, unused: Set<string>): readonly TextRun[] {
  const [first] = [...unused]
    .map((term) => ({ term, at: findTerm(text, term) }))
    .filter(({ at }) => at >= 0)
    .toSorted((a, b) => a.at - b.at || b.term.length - a.term.length);
  if (!first) return text ? [{ text, isBold: false }] : [];
  const { term, at } = first;
  unused.delete(term);
  return [
    ...(at > 0 ? [{ text: text.slice(0, at), isBold: false }] : []),
    { text: term, isBold: true },
    ...splitText(text.slice(at + term.length), unused),
  ];
}

/**
 * Splits a slide's texts so that each term is bold once. Terms are kept apart from the texts, so
 * that no character of a lecturer's text has a special meaning.
 */
export function markTerms(
  texts: readonly string[],
  terms: readonly string[] = [],
): readonly (readonly TextRun[])[] {
  const unused = new Set(terms);
  return texts.map((text) => splitText(text, unused));
}
