import { withBase } from '#core/base-path.ts';
import {
  END,
  findCurrentStop,
  findResumeIndex,
  isRead,
  joinSyllabus,
  loadProgress,
  type Progress,
} from './progress.ts';

/** Marks the stop and figure at which the syllabus continues, and points its button there. */
function showSyllabus(syllabus: HTMLElement, progress: Progress): void {
  const stops = [...syllabus.querySelectorAll<HTMLElement>('[data-page]')];
  const currentPage = findCurrentStop(
    progress,
    stops.map((stop) => stop.dataset.page!),
  );
  const current = stops.find((stop) => stop.dataset.page === currentPage);
  const hasBegun = stops.some((stop) => progress[stop.dataset.page!]);
  syllabus.toggleAttribute('data-finished', !current);
  for (const stop of stops) {
    const figures = stop.dataset.figures!.split(' ');
    const played = (progress[stop.dataset.page!] ?? []).filter((id) => id !== END);
    const resumeIndex = findResumeIndex(played, figures);
    stop.ariaCurrent = stop === current ? 'step' : null;
    for (const [i, hole] of stop.querySelectorAll('.holes i').entries()) {
      hole.classList.toggle('filled', played.includes(figures[i]!));
    }
    const count = figures.filter((id) => played.includes(id)).length;
    stop
      .querySelector('.holes')
      ?.setAttribute('aria-label', `${count} of ${figures.length} figures played`);
    if (stop !== current) continue;
    const button = syllabus.querySelector<HTMLAnchorElement>('.resume')!;
    const pathname = withBase(stop.dataset.href!);
    button.href = resumeIndex > 0 ? `${pathname}#${figures[resumeIndex]}` : pathname;
    button.querySelector('.verb')!.textContent = hasBegun ? 'Continue' : 'Start';
  }
}

/** Marks the pages that have been read, in all lists of the document. */
export function showProgress(progress: Progress = loadProgress()): void {
  for (const entry of document.querySelectorAll<HTMLElement>('[data-page]'))
    entry.toggleAttribute('data-read', isRead(progress, entry.dataset.page!));
  for (const syllabus of document.querySelectorAll<HTMLElement>('[data-syllabus]'))
    showSyllabus(syllabus, progress);
}

showProgress();
// A page from the back/forward cache runs no script again.
addEventListener('pageshow', ({ persisted }) => persisted && showProgress());
document.addEventListener('click', ({ target }) => {
  if ((target as Element).closest('[data-syllabus] a[href^="/"]')) joinSyllabus();
});
