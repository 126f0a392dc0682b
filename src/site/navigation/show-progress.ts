import { isRead, loadProgress, type Progress } from './progress.ts';

/** Marks the pages that have been read, in all lists of the document. */
export function showProgress(progress: Progress = loadProgress()): void {
  for (const entry of document.querySelectorAll<HTMLElement>('[data-page]'))
    entry.toggleAttribute('data-read', isRead(progress, entry.dataset.page!));
}

showProgress();
// A page from the back/forward cache runs no script again.
addEventListener('pageshow', ({ persisted }) => persisted && showProgress());
