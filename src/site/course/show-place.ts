import { withBase } from '#core/base-path.ts';
import { loadBestResults } from '#player/game/best.ts';
import { findOpenStep, findPlace, followCourseLinks, type Steps } from '../navigation/place.ts';
import { findResumeIndex, isRead, type Progress } from '../navigation/progress.ts';
import { addWins, isWon } from './wins.ts';

const syllabus = document.querySelector<HTMLElement>('[data-syllabus]')!;
const elements = [...syllabus.querySelectorAll<HTMLElement>('[data-href]')];
export const steps: Steps = elements.map(({ dataset }) => dataset.opens!);

const getElement = (step: string): HTMLElement => elements[steps.indexOf(step)]!;
const listExercises = (step: string): string[] =>
  getElement(step).dataset.exercises?.split(' ') ?? [];

/** Adds the exercises that were won in this browser. */
export const addOwnWins = (progress: Progress): Progress =>
  addWins(progress, steps.flatMap(listExercises), loadBestResults());

/** Returns the path of a step, with the figure at which a begun article resumes. */
function getResumePath(step: string, progress: Progress): string {
  const { dataset } = getElement(step);
  const figures = dataset.figures?.split(' ') ?? [];
  const index = findResumeIndex(progress[step] ?? [], figures);
  return index > 0 ? `${dataset.href}#${figures[index]}` : dataset.href!;
}

/** Marks the steps that are done and the one that is next, and points the course's button there. */
export function showPlace(progress: Progress): void {
  const isDone = (step: string): boolean =>
    isRead(progress, step) || listExercises(step).some((key) => isWon(progress, key));
  const open = findOpenStep(progress, steps, isDone);
  for (const step of steps) {
    getElement(step).toggleAttribute('data-done', isDone(step));
    getElement(step).ariaCurrent = step === open ? 'step' : null;
  }
  syllabus.toggleAttribute('data-finished', !open);
  if (!open) return;
  const button = syllabus.querySelector<HTMLAnchorElement>('.resume')!;
  button.href = withBase(getResumePath(open, progress));
  button.dataset.opens = open;
  const hasBegun = findPlace(progress, steps) !== undefined || open !== steps[0];
  button.querySelector('.verb')!.textContent = hasBegun ? 'Continue' : 'Start';
}

followCourseLinks();
