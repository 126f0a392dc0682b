import * as v from 'valibot';
import { splitGraphemes } from '../script.ts';
import { assignBlame, createConcurrentScript, mergeWithEachAlgorithm } from './blame.ts';
import { type DiffGranularity, diffTexts } from './edits.ts';
import type { ComplaintState } from './types.ts';

/** Merge entered by the reader: the base text (`common`) and each author's edited text. */
export interface CustomCase {
  readonly common: string;
  readonly ada: string;
  readonly ben: string;
  /** Granularity of the diff that derives the edits from the texts. */
  readonly typed: DiffGranularity;
}

export const EMPTY_CASE: CustomCase = { common: '', ada: '', ben: '', typed: 'letters' };

/** Maximum length of each text; longer ones do not fit the figure. */
const MAX_GRAPHEMES = 24;
const FIELD_LABELS = { common: 'What both had', ada: 'Ada’s text', ben: 'Ben’s text' } as const;

/** Returns why the case cannot be merged, worded for the reader; `null` if it can. */
export function getValidationError(customCase: CustomCase): string | null {
  for (const [part, name] of Object.entries(FIELD_LABELS)) {
    const { length } = splitGraphemes(customCase[part as keyof typeof FIELD_LABELS]);
    if (length > MAX_GRAPHEMES)
      return `${name} has ${length} letters, and ${MAX_GRAPHEMES} are the most. The words around the place will do.`;
  }
  const { common, ada, ben } = customCase;
  return ada === common && ben === common
    ? 'Neither Ada nor Ben has changed anything. Write what each of them made of the text.'
    : null;
}

const text = v.pipe(v.string(), v.maxLength(200));

/** Schema of a custom case in a link. */
export const customCaseSchema = v.pipe(
  v.strictObject({
    common: text,
    ada: text,
    ben: text,
    typed: v.picklist(['letters', 'words']),
  }),
  v.check((customCase) => getValidationError(customCase) === null),
);

const createScript = ({ common, ada, ben }: CustomCase, granularity: DiffGranularity) =>
  createConcurrentScript(
    common,
    diffTexts(common, ada, granularity),
    diffTexts(common, ben, granularity),
  );

/**
 * Merges a custom case with every algorithm, and assigns blame if a result is not the expected one.
 */
export function evaluateCustomCase(
  customCase: CustomCase,
  expectedText: string | null,
): Omit<ComplaintState, 'config' | 'phase'> {
  const { common, ada, ben, typed } = customCase;
  const intendedEdits = [diffTexts(common, ada, typed), diffTexts(common, ben, typed)] as const;
  const unmerged = {
    baseText: common,
    intendedEdits,
    expectedText,
    mergedTexts: [],
    alternativeTexts: null,
    blame: null,
  };
  if (getValidationError(customCase)) return unmerged;
  const mergedTexts = mergeWithEachAlgorithm(createScript(customCase, typed));
  const alternatives = mergeWithEachAlgorithm(
    createScript(customCase, typed === 'letters' ? 'words' : 'letters'),
  );
  const hasMismatch =
    expectedText !== null && mergedTexts.some((answer) => answer !== expectedText);
  return {
    ...unmerged,
    mergedTexts,
    alternativeTexts: `${alternatives}` === `${mergedTexts}` ? null : alternatives,
    blame: hasMismatch ? assignBlame([expectedText], mergedTexts, alternatives) : null,
  };
}
