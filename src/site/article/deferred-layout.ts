import { prefetchAllowed } from './reader-presence.ts';

/** Parts of an article for which `narrative.css` defers the layout. */
const PARTS = '.figure-mount > .figure, .narrative ~ :is(.ending, .table, .sources)';

const { dataset } = document.documentElement;
const finish = (): boolean => delete dataset.deferred;

async function layOutEach(): Promise<void> {
  for (const part of document.querySelectorAll(PARTS)) {
    if (dataset.deferred === undefined) return;
    part.setAttribute('data-laid-out', '');
    // Measuring lays out the part and its dock in this task, and leaves only the painting for later.
    part.getBoundingClientRect();
    await new Promise((resume) => setTimeout(resume));
  }
}

/**
 * Resolves when all figures and their text have their true heights. Those below the first screen are
 * laid out one at a time, after the first paint, since together they would block a slow phone.
 * `Article.astro` sets `data-deferred`. A click or a key ends it, because it may jump to an anchor.
 */
export const figuresLaidOut = prefetchAllowed.then(layOutEach).then(finish);

for (const type of ['click', 'keydown'])
  addEventListener(type, finish, { capture: true, once: true });
