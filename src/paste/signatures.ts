import { formatInteger } from '#core/format.ts';
import { type ErrorMatch, MAX_LINE_LENGTH } from './find-errors.ts';
import { type Answer, annotateOtherLine, type ErrorSignature } from './reading.ts';
import type { CleanText } from './text.ts';

const MAX_QUOTE_LENGTH = 120;
const MAX_REPORTED_ERRORS = 4;

/** Returns the first signature of a table that occurs in a line. */
export function findSignature(
  signatures: readonly ErrorSignature[],
  line: string,
): ErrorSignature | undefined {
  const start = line.slice(0, MAX_LINE_LENGTH);
  return signatures.find(({ pattern }) => pattern.test(start));
}

function describeMatch({ signature, quote, lines }: ErrorMatch): string {
  const count = lines.length > 1 ? ` (${formatInteger(lines.length)} such lines)` : '';
  const shown = quote.replaceAll(/\s+/g, ' ').slice(0, MAX_QUOTE_LENGTH);
  return `Line ${lines[0]} has “${shown}”${count}. ${signature.cause}`;
}

const describeRemedy = ({ signature: { remedy, source } }: ErrorMatch): string =>
  `${remedy} (Source: ${source}.)`;

const describeFully = (match: ErrorMatch): string =>
  `${describeMatch(match)} ${describeRemedy(match)}`;

/** Whether an answer concludes something, as opposed to saying that it cannot read the text. */
export const hasConclusion = ({ summary, isRefusal }: Answer): boolean =>
  summary !== null && !isRefusal;

export const hasFinding = (answer: Answer): boolean => hasConclusion(answer) && !answer.isClear;

/**
 * Puts the known errors in a text before the grammar's own conclusion. A finding of the grammar
 * follows them as advice, unless it outranks them; its all-clear is dropped.
 */
export function applyErrors(answer: Answer, found: readonly ErrorMatch[]): Answer {
  if (found.length === 0) return answer;
  const reported = found.slice(0, MAX_REPORTED_ERRORS);
  const first = found[0]!;
  const isOutranked = first.isMinor || (answer.isSevere && !first.signature.severity);
  const main = hasFinding(answer) && isOutranked ? undefined : first;
  const byLine = new Map(found.flatMap(({ signature, lines }) => lines.map((n) => [n, signature])));
  const lines = answer.lines.map((annotation) => {
    const signature = byLine.get(annotation.line);
    const { isCause, ...rest } = annotation;
    return {
      ...rest,
      ...(signature && { status: 'read' as const, meaning: signature.verdict }),
      ...((main ? annotation.line === main.lines[0] : isCause) && { isCause: true as const }),
    };
  });
  const facts = { ...answer.facts, signatures: found.map(({ signature }) => signature.id) };
  const others = reported.filter((match) => match !== main).map(describeFully);
  if (!main) return { ...answer, lines, facts, advice: [...answer.advice, ...others] };
  const refusal = answer.isRefusal ? [answer.summary!] : [];
  return {
    ...answer,
    lines,
    facts,
    isClear: false,
    isRefusal: false,
    cannotShow: [],
    errors: reported.map(({ signature }) => signature),
    verdict: main.signature.verdict,
    summary: describeMatch(main),
    advice: [
      describeRemedy(main),
      ...others,
      ...(hasFinding(answer) ? [`Also in this text: ${answer.summary}`, ...answer.advice] : []),
    ],
    checked: ['every line for known error messages', ...(answer.checked ?? [])],
    assumptions: [
      'The quoted line belongs to the problem that you are investigating.',
      ...(answer.assumptions ?? []),
    ],
    // Without a conclusion, the grammar asks about the lines that have now been explained.
    missing: answer.summary === null ? [] : [...refusal, ...answer.missing],
  };
}

/** Answers a text of no supported format by its known errors alone. */
export function answerFromErrors({ lines }: CleanText, found: readonly ErrorMatch[]): Answer {
  const unread: Answer = {
    summary: null,
    advice: [],
    facts: {},
    lines: lines.filter(({ text }) => text !== '').map(annotateOtherLine),
    missing: [],
    visualization: null,
  };
  return applyErrors(unread, found);
}
