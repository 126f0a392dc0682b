import { prefetchAllowed, readerPresent } from './reader-presence.ts';

/**
 * Lays out the figures below the first screen one at a time, after the first paint. All at once they
 * would block a slow phone for 300 ms. `Article.astro` sets `data-deferred`, and the first input ends it.
 */
const { dataset } = document.documentElement;
const finish = (): boolean => delete dataset.deferred;

async function layOutEach(): Promise<void> {
  for (const mount of document.querySelectorAll('.figure-mount')) {
    if (dataset.deferred === undefined) return;
    mount.classList.add('laid-out');
    await new Promise((painted) => requestAnimationFrame(() => setTimeout(painted)));
  }
}

readerPresent.then(finish);
prefetchAllowed.then(layOutEach).then(finish);
