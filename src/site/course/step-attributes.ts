import type { Page } from '../navigation/pages.ts';
import { getExerciseStep } from '../navigation/place.ts';
import type { SyllabusUnit } from '../navigation/syllabus.ts';

/** Attributes from which `show-place.ts` reads a step of the course. */
type Attributes = Readonly<Record<`data-${string}`, string>>;

export const getPageAttributes = ({ id, href, piece, figures }: Page): Attributes => ({
  'data-opens': id,
  'data-href': href,
  'data-page': id,
  // A piece always resumes at its top.
  ...(piece ? {} : { 'data-figures': figures.join(' ') }),
});

export const getExerciseAttributes = ({ number, exercises }: SyllabusUnit): Attributes => ({
  'data-opens': getExerciseStep(number),
  'data-href': `/play/${exercises[0]}/`,
  'data-exercises': exercises.join(' '),
});
