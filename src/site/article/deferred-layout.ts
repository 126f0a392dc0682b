import { prefetchAllowed, readerPresent } from './reader-presence.ts';

/** Figures and their large parts, for which `narrative.css` defers the layout. */
const PARTS = '.figure-mount > .figure, .figure-mount > .figure > .stage, .side > .state';

const { dataset } = document.documentElement;
const finish = (): boolean => delete dataset.deferred;

let isReaderWaiting = false;
readerPresent.then(() => {
  isReaderWaiting = true;
});

async function layOutEach(): Promise<void> {
  const parts = [...document.querySelectorAll(PARTS)];
  for (const [i, part] of parts.entries()) {
    if (dataset.deferred === undefined) return;
    part.setAttribute('data-laid-out', '');
    // The figures start only after the last part, so a waiting reader gets them in fewer frames.
    if (isReaderWaiting && parts[i + 1]?.matches(':not(.figure)')) continue;
    // Measuring lays the part out in this task, and leaves only the painting to the next.
    part.getBoundingClientRect();
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  }
}

/**
 * Resolves when all figures have their true heights. Those below the first screen are laid out part
 * by part, after the first paint, since all at once they would be one long task on a slow phone.
 * `Article.astro` sets `data-deferred`. A click or a key ends it, because it may jump to an anchor.
 */
export const figuresLaidOut = prefetchAllowed.then(layOutEach).then(finish);

for (const type of ['click', 'keydown'])
  addEventListener(type, finish, { capture: true, once: true });
