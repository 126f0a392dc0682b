import { onFrameChange } from '#player/figure-events.ts';
import { addProgress, END, isOnTour, isRead, loadProgress } from './progress.ts';

/** Records the reader's progress on an article or piece, and selects its next link. */
const ending = document.querySelector<HTMLElement>('[data-ending]')!;
const page = ending.dataset.ending!;
const played = new Set(loadProgress()[page]);
let isEndingVisible = false;

function record(id: string): void {
  if (played.has(id)) return;
  played.add(id);
  addProgress({ [page]: [id] });
}

/** A piece is read with its one figure, an article once its ending is reached after any. */
function recordEnd(): void {
  if (played.size > 0 && (isEndingVisible || played.has('piece'))) record(END);
}

// The classes of a figure follow its frame event.
onFrameChange(({ figure }) =>
  requestAnimationFrame(() => {
    if (!document.getElementById(figure)?.matches(':not(.untouched, .inviting, .mid-story)'))
      return;
    record(figure);
    recordEnd();
  }),
);
new IntersectionObserver((entries) => {
  isEndingVisible = entries.at(-1)!.isIntersecting;
  recordEnd();
}).observe(ending);

function selectLink(): HTMLElement {
  const find = (role: string) => ending.querySelector<HTMLElement>(`[data-link="${role}"]`);
  const [tour, next, article] = [find('tour'), find('next')!, find('article')];
  const title = article?.querySelector<HTMLAnchorElement>('h3 a');
  if (article && title?.href === document.referrer) {
    title.hash = `piece-${page}`;
    article.querySelector('p')!.textContent = 'Back to the place that you came from.';
    return article;
  }
  if (tour && isOnTour()) return tour;
  return article && isRead(loadProgress(), next.dataset.page!) ? article : next;
}

const selected = selectLink();
for (const link of ending.querySelectorAll<HTMLElement>('[data-link]'))
  link.hidden = link !== selected;
