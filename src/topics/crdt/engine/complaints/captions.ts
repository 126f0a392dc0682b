import { formatList } from '../../../../lab/format.ts';
import { COMPARED_ALGORITHMS } from './blame.ts';
import { findCard } from './cards.ts';
import type { ComplaintState } from './types.ts';

/** Replaces line breaks by ¶. */
export const toSingleLine = (text: string): string => text.replaceAll('\n', '¶');
const quote = (text: string) => `“${toSingleLine(text)}”`;

export function getCaption(state: ComplaintState): string {
  if (state.phase === 'answers') return describeResults(state);
  const card = findCard(state.config.card);
  if (state.phase === 'verdict') return card?.explanation ?? describeCustomBlame(state);
  if (!card) return 'Write what both had, and what each of the two has made of it.';
  const before = card.baseText ? `Both had ${quote(card.baseText)}.` : 'Both began with nothing.';
  return `${before} What would you want the text to say, once both are in?`;
}

function describeResults({ config, mergedTexts, expectedText }: ComplaintState): string {
  const by = config.guess === null ? 'Suppose you wanted' : 'You wanted';
  const wish = expectedText === null ? '' : `${by} ${quote(expectedText)}. `;
  const [first] = mergedTexts;
  if (mergedTexts.every((answer) => answer === first)) {
    if (expectedText === null)
      return `All five say ${quote(first!)}. Another library changes nothing.`;
    return `${wish}${first === expectedText ? 'All five say just that.' : `All five say ${quote(first!)}.`}`;
  }
  if (expectedText === null)
    return 'The algorithms do not agree, so another library can change it.';
  if (!mergedTexts.includes(expectedText))
    return `${wish}The algorithms do not agree, and none says that.`;
  return `${wish}That is what you get from ${formatMatchingLibraries(expectedText, mergedTexts)}.`;
}

function describeCustomBlame({
  config,
  blame,
  expectedText,
  mergedTexts,
  alternativeTexts,
}: ComplaintState): string {
  if (blame === 'algorithm')
    return `It is up to the algorithm: with ${formatMatchingLibraries(expectedText, mergedTexts)} you would have had that.`;
  const [own, other] =
    config.own?.typed === 'letters'
      ? ['the letters that differ', 'whole words']
      : ['whole words', 'only the letters that differ'];
  return blame === 'editor'
    ? `Your editor passed on ${own}. Had it been ${other}, you would have had that from ${formatMatchingLibraries(expectedText, alternativeTexts!)}.`
    : `No algorithm gives you that, nor would it help to pass on ${other}. Somebody has to decide.`;
}

/** Lists the libraries whose result is the expected text. */
function formatMatchingLibraries(
  expectedText: string | null,
  mergedTexts: readonly string[],
): string {
  const names = COMPARED_ALGORITHMS.map(({ library }) => library);
  const others = names.filter((_, i) => mergedTexts[i] !== expectedText);
  if (others.length === 0) return 'all five';
  if (others.length === 1) return `all but ${others[0]}`;
  return formatList(names.filter((name) => !others.includes(name)));
}
