import { TWO_COLUMNS } from '#player/layout/breakpoints.ts';

/**
 * Scrolls the note on a failure and the bar into view, but never the goal out of it. The note comes
 * after a search, so the scrolling that follows a press has not allowed for it. Returns its cleanup.
 */
export function revealNote(note: Element): () => void {
  const figure = note.closest('.figure')!;
  const measure = (part: string): DOMRect | undefined =>
    figure.querySelector(`:scope > ${part}`)?.getBoundingClientRect();
  const observer = new ResizeObserver(() => {
    // A figure that is docked, expanded or beside the text stays where it is.
    if (figure.matches('[data-docked] > *, .expanded')) return;
    if (figure.closest('.narrative') && matchMedia(TWO_COLUMNS).matches) return;
    const covered = note.getBoundingClientRect().bottom - measure('.caption')!.top;
    const below = (measure('footer')?.bottom ?? 0) - innerHeight;
    const top = Math.min(Math.max(covered, below), measure('.stage')!.top);
    if (top >= 1) scrollBy({ top, behavior: 'instant' });
  });
  observer.observe(note);
  return () => observer.disconnect();
}
