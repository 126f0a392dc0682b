import type { SlicedTask } from '#core/slices.ts';
import type { Line } from '../text.ts';
import { type Game, isMoveLine, type Notation } from './game.ts';
import { findIntendedVerb, isAbsentStep, isNegated } from './meaning.ts';
import { MemberError } from './members.ts';
import { isSetupLine } from './setup.ts';
import { FormatError, findVerb, NotationError, StepError, stripDecoration } from './statements.ts';

export type LineError = Pick<NotationError, 'line' | 'message' | 'example'>;

/** Each error costs one more reading of the text. */
const MAX_READINGS = 20;
const MAX_ERRORS = 5;

export function tryPlay<Result extends Game>(
  notation: Notation<Result>,
  lines: readonly Line[],
): Result | NotationError {
  try {
    return notation.play(lines);
  } catch (error) {
    if (error instanceof NotationError) return error;
    throw error;
  }
}

/** Says how to write a malformed step, without a line that could be copied in its place. */
function describeForm({ verbs, formsNote }: Notation, text: string): string {
  const quote = (verb: string): string => `“${verbs[verb]![1].split('\n')[0]}”`;
  const rejection = `A rejection has the form ${quote(findVerb('reject', verbs)!)}.`;
  if (isAbsentStep(text, verbs))
    return `A run lists only the steps that happen. Leave this line out, unless it stands for a rejection or a crash. ${rejection}`;
  const isNegative = isNegated(text, verbs);
  const verb = isNegative ? null : findIntendedVerb(text, verbs);
  if (verb)
    return `A step of this kind has the form ${quote(verb)}. ${verbs[verb]![2] ?? ''}`.trim();
  const ids = Object.keys(verbs);
  const listed = ids.filter((id, i) => i <= ids.indexOf('restart') || id === 'claim');
  const forms = [...new Set(listed.map(quote))].join(', ');
  const advice = isNegative
    ? 'Write what happens, and to which members'
    : 'Write one step per line';
  return `${advice}, in a form such as ${forms}. ${formsNote ?? ''}`.trim();
}

/** Completes an error's message, so that it leads to the example if there is one. */
function advise(notation: Notation, lines: readonly Line[], error: NotationError): LineError {
  const { line, message } = error;
  const isStep = error instanceof StepError;
  if (error instanceof FormatError || !(isStep || error.example))
    return { line, message, example: error.example };
  const source = lines.find(({ number }) => number === line);
  const example = isStep ? (notation.suggestStep?.(source!, lines) ?? null) : error.example;
  const advice = example ? 'For example:' : describeForm(notation, stripDecoration(source!.text));
  return { line, message: `${message} ${advice}`, example };
}

/**
 * Lists the first errors of a text in line order, by reading it again without each faulty line.
 * An error that the absence of an earlier line could have caused is left out.
 */
export function* listErrors(
  notation: Notation,
  lines: readonly Line[],
  first: NotationError,
): SlicedTask<number, LineError[]> {
  const found = [first];
  const isFaulty = ({ number }: Line): boolean => found.some(({ line }) => line === number);
  while (found.length < MAX_READINGS) {
    yield found.length / MAX_READINGS;
    const rest = lines.filter((line) => !isFaulty(line));
    const error = rest.some(isMoveLine) && tryPlay(notation, rest);
    if (!(error instanceof NotationError)) break;
    found.push(error);
  }
  const areMembersKnown = !lines.filter(isFaulty).some(isSetupLine);
  const isCertain = (error: NotationError, i: number): boolean =>
    i === 0 ||
    error === first ||
    error instanceof StepError ||
    (error instanceof MemberError && areMembersKnown);
  const errors = found.toSorted((a, b) => a.line - b.line).filter(isCertain);
  return errors.slice(0, MAX_ERRORS).map((error) => advise(notation, lines, error));
}

/** Words an error. `separator` precedes its example. */
export const formatError = ({ message, example }: LineError, separator: string): string =>
  example ? message + separator + example : message;
