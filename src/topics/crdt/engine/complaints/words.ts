import { formatList } from '../../../../lab/format.ts';
import { cardOf } from './cards.ts';
import { ASKED } from './judge.ts';
import type { ComplaintState } from './types.ts';

/** A text on one line. */
export const onOneLine = (text: string): string => text.replaceAll('\n', '¶');
const quoted = (text: string) => `“${onOneLine(text)}”`;

export function captionOf(state: ComplaintState): string {
  if (state.shown === 'answers') return answerWords(state);
  const card = cardOf(state.config.card);
  if (state.shown === 'verdict') return card?.why ?? verdictWords(state);
  if (!card) return 'Write what both had, and what each of the two has made of it.';
  const before = card.common ? `Both had ${quoted(card.common)}.` : 'Both began with nothing.';
  return `${before} What would you want the text to say, once both are in?`;
}

function answerWords({ config, answers, wanted }: ComplaintState): string {
  const by = config.guess === null ? 'Suppose you wanted' : 'You wanted';
  const wish = wanted === null ? '' : `${by} ${quoted(wanted)}. `;
  const [first] = answers;
  if (answers.every((answer) => answer === first)) {
    if (wanted === null) return `All five say ${quoted(first!)}. Another library changes nothing.`;
    return `${wish}${first === wanted ? 'All five say just that.' : `All five say ${quoted(first!)}.`}`;
  }
  if (wanted === null) return 'The algorithms do not agree, so another library can change it.';
  if (!answers.includes(wanted)) return `${wish}The algorithms do not agree, and none says that.`;
  return `${wish}That is what you get from ${saying(wanted, answers)}.`;
}

/** Of a reader’s own case. */
function verdictWords({ config, verdict, wanted, answers, otherwise }: ComplaintState): string {
  if (verdict === 'algorithm')
    return `It is up to the algorithm: with ${saying(wanted, answers)} you would have had that.`;
  const [own, other] =
    config.own?.typed === 'letters'
      ? ['the letters that differ', 'whole words']
      : ['whole words', 'only the letters that differ'];
  return verdict === 'editor'
    ? `Your editor passed on ${own}. Had it been ${other}, you would have had that from ${saying(wanted, otherwise!)}.`
    : `No algorithm gives you that, nor would it help to pass on ${other}. Somebody has to decide.`;
}

/** Those that say what was wanted. */
function saying(wanted: string | null, answers: readonly string[]): string {
  const names = ASKED.map(({ library }) => library);
  const others = names.filter((_, i) => answers[i] !== wanted);
  if (others.length === 0) return 'all five';
  if (others.length === 1) return `all but ${others[0]}`;
  return formatList(names.filter((name) => !others.includes(name)));
}
