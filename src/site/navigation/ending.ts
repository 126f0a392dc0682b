import { onFrameChange } from '#player/figure-events.ts';
import { addProgress, END, isOnTour, loadProgress } from './progress.ts';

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
    if (!document.getElementById(figure)?.matches(':not(.unplayed, .mid-story)')) return;
    record(figure);
    recordEnd();
  }),
);
new IntersectionObserver((entries) => {
  isEndingVisible = entries.at(-1)!.isIntersecting;
  recordEnd();
}).observe(ending);

const tourLink = ending.querySelector<HTMLElement>('[data-link="tour"]');
if (tourLink && isOnTour()) {
  tourLink.hidden = false;
  ending.querySelector<HTMLElement>('[data-link="next"]')!.hidden = true;
}
