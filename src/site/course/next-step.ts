import { loadChallenges } from '#catalog/load-topics.ts';
import type { Page } from '../navigation/pages.ts';
import { getExerciseStep } from '../navigation/place.ts';
import type { SyllabusUnit } from '../navigation/syllabus.ts';

/** Page or exercise with which the course continues. */
export interface NextStep {
  /** Words before the title, such as “Unit 2, next”. */
  readonly lead: string;
  /** ID of the page whose thumbnail is shown. */
  readonly id: string;
  /** The student's place after opening the step. */
  readonly place: string;
  readonly href: string;
  readonly title: string;
  readonly reason: string;
  readonly isExercise: boolean;
}

/** Finds the step after a page of a unit: the next page, or else the first exercise. */
export async function findStepAfterPage(unit: SyllabusUnit, pageId: string): Promise<NextStep> {
  const lead = `Unit ${unit.number}, next`;
  const page = unit.pages[unit.pages.findIndex(({ id }) => id === pageId) + 1];
  if (page) {
    const { id, href, title, piece, tagline } = page;
    return {
      lead,
      id,
      place: id,
      href,
      title,
      reason: piece?.question ?? tagline,
      isExercise: false,
    };
  }
  const [topic, challenge] = unit.exercises[0]!.split('/') as [string, string];
  const games = await loadChallenges(topic);
  const { title, goal: reason } = games.find(({ id }) => id === challenge)!;
  return {
    lead: `Unit ${unit.number}, exercise`,
    id: unit.picture,
    place: getExerciseStep(unit.number),
    href: `/play/${topic}/${challenge}/`,
    title,
    reason,
    isExercise: true,
  };
}

/** Link after a won exercise. */
export interface ExerciseLink {
  readonly label: string;
  readonly path: string;
  /** The student's place after opening the link; absent after the last unit. */
  readonly place?: string;
  /** Step of the course that the exercise belongs to. */
  readonly step: string;
}

/** Finds the link after a won game, given as `topic/challenge`; `null` if it is no exercise. */
export function findLinkAfterExercise(
  units: readonly SyllabusUnit[],
  key: string,
): ExerciseLink | null {
  const unit = units.find(({ exercises }) => exercises.includes(key));
  if (!unit) return null;
  const next = units[unit.number];
  const step = getExerciseStep(unit.number);
  if (!next) return { label: 'This was the last unit. See your progress', path: '/start/', step };
  const { id, href } = next.pages[0]!;
  return { label: `Continue with unit ${next.number}: ${next.title}`, path: href, place: id, step };
}

export const formatUpNext = (unit: SyllabusUnit, page: Page): string =>
  `Next in unit ${unit.number}: ${page.name}, ${page.minutes} min`;
