import { group } from 'd3-array';
import { capitalize, formatList } from '#core/format.ts';
import { getText, listVisible } from '../algorithm.ts';
import { findIntrusion } from '../interleaving.ts';
import { getReplica, isFullySynced } from './references.ts';
import { formatAlgorithm, quote, quoteStart } from './step-captions.ts';
import type { SessionState } from './types.ts';

/** Length up to which a caption quotes the texts of different algorithms. */
const MAX_QUOTED_LENGTH = 20;

const isLong = (state: SessionState): boolean =>
  listVisible(getReplica(state, 0, state.focusedAuthor).doc).length > MAX_QUOTED_LENGTH;

/** Describes the focused replica after a delivery: whether all have converged, and on which text. */
export function describeOutcome(state: SessionState, from: number): string {
  if (isFullySynced(state)) return `The replicas have converged. ${describeTexts(state)}`;
  const { authors } = state.config;
  const received = `${authors[state.focusedAuthor]} has received ${authors[from]}’s operations.`;
  return isLong(state) ? received : `${received} ${describeTexts(state)}`;
}

/** Describes the end of a played merge. If nothing is interleaved, it says which edits can be. */
export function describeComparison(state: SessionState): string {
  const replicas = [0, 1].map((i) => getReplica(state, i, state.focusedAuthor));
  if (replicas.some(findIntrusion)) return describeTexts(state);
  const verdict =
    getText(replicas[0]!.doc) === getText(replicas[1]!.doc)
      ? 'Neither algorithm interleaves the edits.'
      : 'Neither interleaves, and either order is fine.';
  return `${verdict} A causal tree can interleave lines that are added above earlier ones.`;
}

/**
 * Describes the focused replica's text in the first two algorithms. A short text of more than two
 * authors is described in all.
 */
export function describeTexts(state: SessionState): string {
  const quotesAll = state.config.authors.length > 2 && !isLong(state);
  const networks = state.networks.slice(0, quotesAll ? undefined : 2);
  const results = networks.map(({ algorithm }, i) => {
    const replica = getReplica(state, i, state.focusedAuthor);
    const name = formatAlgorithm(algorithm);
    return { name, text: getText(replica.doc).trim(), intrusion: findIntrusion(replica) };
  });
  const byText = group(results, ({ text }) => text);
  const { text } = results[0]!;
  if (byText.size === 1) {
    if (text === '') return 'The text is empty.';
    if (results.length === 1)
      return `The text is ${isLong(state) ? quoteStart(text) : quote(text)}.`;
    const subject = results.length === 2 ? capitalize(listNames(results)) : 'All algorithms';
    return `${subject} give ${isLong(state) ? 'the same text' : quote(text)}.`;
  }
  if (quotesAll) {
    const texts = [...byText].map(([each, group]) => `${quote(each)} in ${listNames(group)}`);
    return `The text is ${texts.join(texts.length === 2 ? ', but ' : '; ')}.`;
  }
  const [worse, better] =
    results[0]!.intrusion || !results[1]!.intrusion ? results : results.toReversed();
  return compareResults(state, worse!, better!);
}

interface Result {
  readonly name: string;
  readonly text: string;
  readonly intrusion: ReturnType<typeof findIntrusion>;
}

const listNames = (results: readonly Result[]): string =>
  formatList(results.map(({ name }) => name));

/** Describes two different texts. If only one is interleaved, it is `worse`. */
function compareResults(state: SessionState, worse: Result, better: Result): string {
  const subject = capitalize(worse.name);
  if (better.intrusion)
    return 'Both algorithms interleave the concurrent edits, in different ways.';
  if (!worse.intrusion) {
    return isLong(state) || /\s/.test(worse.text)
      ? 'Neither algorithm interleaves the edits. They break ties differently, and either order is fine.'
      : `${subject} gives ${quote(worse.text)} and ${better.name} ${quote(better.text)}. Either order is fine.`;
  }
  if (!isLong(state) && !/\s/.test(worse.text))
    return `${subject} interleaves the edits as ${quote(worse.text)}, but ${better.name} gives ${quote(better.text)}.`;
  const { host, elements } = worse.intrusion;
  const intruding = elements.map(({ value }) => value).join('');
  const intruder = quoteStart(intruding.replace(/(\S)\s*\n.*/s, '$1'));
  const name = state.config.authors[state.order[host]!];
  return `${subject} interleaves the edits: ${intruder} splits ${name}’s text. ${capitalize(better.name)} does not.`;
}
