import { describeBadEncoding } from '#core/decode-text.ts';
import { runInSlices, type SlicedTask, type TaskOptions } from '#core/slices.ts';
import { analyzeText } from './analyze.ts';
import { type Answer, assertSize, type Grammar, Unreadable } from './reading.ts';
import { type CleanText, cleanTextSliced } from './text.ts';

/** Cleaned text with its answer. */
export interface TextAnalysis {
  readonly text: CleanText;
  readonly answer: Answer;
}

type Options = TaskOptions<number>;

/** Approximate fraction of the total time that cleaning takes. */
const CLEANING_FRACTION = 0.2;

/** Runs a task, and maps its progress to a range of the total progress. */
function runPart<Result>(
  task: SlicedTask<number, Result>,
  { onProgress, ...options }: Options,
  [from, to]: readonly [number, number],
): Promise<Result> {
  return runInSlices(task, {
    ...options,
    onProgress: (fraction) => onProgress?.(from + fraction * (to - from)),
  });
}

export const cleanInSlices = (text: string, options: Options): Promise<CleanText> =>
  runPart(cleanTextSliced(text), options, [0, CLEANING_FRACTION]);

export const answerInSlices = <Result>(
  task: SlicedTask<number, Result>,
  options: Options,
): Promise<Result> => runPart(task, options, [CLEANING_FRACTION, 1]);

/**
 * A file is decoded like a log before its kind is known. Throws `Unreadable` if that has lost
 * characters of another kind of text, in which different names may then have become equal.
 */
export function assertDecoded({ text, answer }: TextAnalysis, { isLog }: Grammar): void {
  const line = !isLog && !answer.errors && text.lines.find((each) => each.text.includes('\ufffd'));
  if (line) throw new Unreadable(describeBadEncoding(`The text, from line ${line.number} on,`));
}

/**
 * Cleans and analyses a text with a topic's grammar, in slices. Rejects with `Unreadable` if it is
 * too large or was not decoded, or with `Cancelled`.
 */
export async function readText(
  text: string,
  grammar: Grammar,
  options: Options = {},
): Promise<TextAnalysis> {
  assertSize(text.length, grammar);
  const clean = await cleanInSlices(text, options);
  const answer = await answerInSlices(analyzeText(clean, grammar), options);
  assertDecoded({ text: clean, answer }, grammar);
  return { text: clean, answer };
}
