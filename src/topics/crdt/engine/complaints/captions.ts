import { formatList } from '#core/format.ts';
import { COMPARED_ALGORITHMS } from './blame.ts';
import { findCard } from './cards.ts';
import { countMatches, isPossible, type Outcome } from './outcomes.ts';
import type { ComplaintState } from './types.ts';

/** Replaces line breaks by ¶. */
export const toSingleLine = (text: string): string => text.replaceAll('\n', '¶');
const quote = (text: string) => `“${toSingleLine(text)}”`;

export function getCaption(state: ComplaintState): string {
  const card = findCard(state.config.card);
  if (!card) return getCustomCaption(state);
  if (state.phase === 'answers') return describeResults(state);
  if (state.phase === 'verdict') return card.explanation;
  const before = card.baseText ? `Both had ${quote(card.baseText)}.` : 'Both began with nothing.';
  return `${before} What would you want the text to say, once both are in?`;
}

function describeResults({ config, mergedTexts, expectedText }: ComplaintState): string {
  const wish = `${config.guess === null ? 'Suppose you wanted' : 'You wanted'} ${quote(expectedText!)}.`;
  const [first] = mergedTexts;
  if (mergedTexts.every((answer) => answer === first))
    return `${wish} All five say ${first === expectedText ? 'just that' : quote(first!)}.`;
  if (!mergedTexts.includes(expectedText!))
    return `${wish} The algorithms do not agree, and none says that.`;
  const libraries = formatLibraries(mergedTexts.map((text) => text === expectedText));
  return `${wish} That is what you get from ${libraries}.`;
}

function getCustomCaption(state: ComplaintState): string {
  if (state.phase === 'wishes') return 'Paste what both had, and what each of the two made of it.';
  return state.phase === 'answers' ? describeCustomResults(state) : describeCustomBlame(state);
}

/** Length in code units above which a caption does not quote a text. */
const MAX_QUOTE_LENGTH = 40;

function describeCustomResults({ config, outcomes = [], expectedText }: ComplaintState): string {
  const { got } = config.own!;
  if (got !== undefined) {
    return isPossible(outcomes, got)
      ? `What you got comes from ${formatSources(outcomes, got)}.`
      : 'None of the five makes what you got. If your texts are exact, your library got other edits than these: log what your editor sends.';
  }
  if (expectedText !== null && isPossible(outcomes, expectedText))
    return `What you wanted comes from ${formatSources(outcomes, expectedText)}.`;
  const texts = outcomes[0]!;
  if (outcomes.some((outcome) => texts.some((text) => !outcome.includes(text))))
    return outcomes.some(([one, other]) => one !== other)
      ? 'In some libraries either can happen: random ids decide. Another library can change it.'
      : 'The algorithms do not agree, so another library can change it.';
  if (texts[0] !== texts[1])
    return 'Either can happen: both wrote at one place, and random ids decide. Another library changes nothing.';
  const result = texts[0].length > MAX_QUOTE_LENGTH ? 'the same' : quote(texts[0]);
  return `All five say ${result}. Another library changes nothing.`;
}

function describeCustomBlame(state: ComplaintState): string {
  const { config, blame, outcomes = [], alternativeOutcomes = [] } = state;
  const expectedText = state.expectedText!;
  if (blame === 'algorithm')
    return `Another library can change it. You get what you wanted from ${formatSources(outcomes, expectedText)}.`;
  if (blame === 'editor') {
    const other = config.own!.typed === 'letters' ? 'whole words' : 'only the letters that differ';
    return `Have your editor pass on ${other}. Then you get what you wanted from ${formatSources(alternativeOutcomes, expectedText)}.`;
  }
  return isPossible(outcomes, expectedText)
    ? 'Both wrote at one place, and their ids decide who comes first. In all five, what you wanted is a matter of luck.'
    : 'None of the five makes what you wanted out of these edits. A person has to decide.';
}

/** Names the libraries that give the text most reliably, noting any dependence on IDs. */
function formatSources(outcomes: readonly Outcome[], text: string): string {
  const matches = countMatches(outcomes, text);
  const best = Math.max(...matches);
  const libraries = formatLibraries(matches.map((count) => count === best));
  return best === 1 ? `${libraries}, if the ids fall that way` : libraries;
}

/** Lists the libraries that are selected, by their index in `COMPARED_ALGORITHMS`. */
export function formatLibraries(isSelected: readonly boolean[]): string {
  const names = COMPARED_ALGORITHMS.map(({ library }) => library);
  const others = names.filter((_, i) => !isSelected[i]);
  if (others.length === 0) return 'all five';
  if (others.length === 1) return `all but ${others[0]}`;
  return formatList(names.filter((_, i) => isSelected[i]));
}
