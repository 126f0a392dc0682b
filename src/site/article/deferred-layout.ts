import { nextTask } from './next-task.ts';
import { prefetchAllowed } from './reader-presence.ts';

/**
 * Parts of an article for which `narrative.css` defers the layout. Those after the text come first:
 * their parent is the whole article, which is cheap to check for repainting while its docks are empty.
 */
const PARTS = ['.narrative ~ :is(.table, .sources)', '.result-slot figure', '[data-mount]'];

/** Removing `data-deferred` at the end would restyle all figures in one task, so each part is marked. */
const pending =
  'deferred' in document.documentElement.dataset
    ? PARTS.flatMap((selector) => [...document.querySelectorAll(selector)])
    : [];

function release(part: Element): void {
  part.setAttribute('data-laid-out', '');
  part.closest('.dock')?.setAttribute('data-laid-out', '');
}

async function layOutEach(): Promise<void> {
  for (let part = pending.shift(); part; part = pending.shift()) {
    release(part);
    // Measuring lays out the part and its dock in this task, and leaves only the painting for later.
    part.getBoundingClientRect();
    await nextTask();
  }
}

/**
 * Resolves when all figures and their text have their true heights. Those below the first screen are
 * laid out one at a time, after the first paint, since together they would block a slow phone.
 * `Article.astro` sets `data-deferred`. A click or a key ends it, because it may jump to an anchor.
 */
export const figuresLaidOut = prefetchAllowed.then(layOutEach);

for (const type of ['click', 'keydown'])
  addEventListener(type, () => pending.splice(0).forEach(release), { capture: true, once: true });
