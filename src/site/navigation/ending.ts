import { onFrameChange } from '#player/figure-events.ts';
import { addProgress, END, isOnSyllabus, loadProgress } from './progress.ts';

/** Records the reader's progress on an article or piece, and selects its next link. */
/** Time at a passage after which it counts as read, and not as scrolled past. */
const READING_MS = 2000;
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
  const hasPlayed = played.size > 0 || !document.querySelector('[data-mount]');
  if (hasPlayed && (isEndingVisible || played.has('piece'))) record(END);
}

function recordFigure(id: string): void {
  record(id);
  recordEnd();
}

// A figure counts when the reader has played it, or has stayed at one of its passages.
const readingTimers = new Map<string, ReturnType<typeof setTimeout>>();
onFrameChange(({ figure }) => {
  const element = document.querySelector(`[data-mount] > [id="${figure}"]`);
  if (!element) return;
  const passage = `.passage.current[data-figure="${figure}"]`;
  const recordPassage = () => document.querySelector(passage) && recordFigure(figure);
  clearTimeout(readingTimers.get(figure));
  readingTimers.set(figure, setTimeout(recordPassage, READING_MS));
  // The classes of a figure follow its frame event.
  requestAnimationFrame(() => element.matches('.unplayed, .mid-story') || recordFigure(figure));
});
new IntersectionObserver((entries) => {
  isEndingVisible = entries.at(-1)!.isIntersecting;
  recordEnd();
}).observe(ending);

const syllabusLink = ending.querySelector<HTMLElement>('[data-link="syllabus"]');
if (syllabusLink && isOnSyllabus()) {
  syllabusLink.hidden = false;
  ending.querySelector<HTMLElement>('[data-link="next"]')!.hidden = true;
}
