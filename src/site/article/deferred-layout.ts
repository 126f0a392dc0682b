import { prefetchAllowed } from './reader-presence.ts';

/**
 * Parts of an article for which `narrative.css` defers the layout. Those after the text come first:
 * their parent is the whole article, which is cheap to check for repainting while its docks are empty.
 */
const PARTS = [
  '.narrative ~ :is(.table, .sources)',
  '.result-slot figure',
  '.figure-mount > .figure',
];

const { dataset } = document.documentElement;
const finish = (): boolean => delete dataset.deferred;

async function layOutEach(): Promise<void> {
  for (const part of PARTS.flatMap((selector) => [...document.querySelectorAll(selector)])) {
    if (dataset.deferred === undefined) return;
    part.setAttribute('data-laid-out', '');
    part.closest('.dock')?.setAttribute('data-laid-out', '');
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
