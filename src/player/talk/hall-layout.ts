import type { WidthReport } from './cue.ts';
import { reportFit } from './report-fit.ts';

/**
 * Layout of a what-if in a talk. The figure finds the narrowest width at which it fits its iframe's
 * shape down to the bar, and the talk enlarges that width to the screen. The rest scrolls below.
 */

/** About the width of a slide's own figure. */
const MIN_WIDTH_PX = 720;
const MAX_WIDTH_PX = 1300;
const WIDTH_STEP_PX = 20;

function measureToBar(root: HTMLElement): number {
  const ends = [...root.querySelectorAll(':scope > :is(.caption, footer), .transport')];
  const bottom = Math.max(...ends.map((end) => end.getBoundingClientRect().bottom));
  return bottom - root.getBoundingClientRect().top;
}

function findWidth(root: HTMLElement, aspect: number): number {
  let width = MIN_WIDTH_PX;
  for (; width < MAX_WIDTH_PX; width += WIDTH_STEP_PX) {
    root.style.width = `${width}px`;
    if (measureToBar(root) * aspect <= width) break;
  }
  root.style.removeProperty('width');
  return width;
}

export function layOutForHall(root: HTMLElement): void {
  document.documentElement.dataset.hall = '';
  root.dataset.low = '';
  let width = 0;
  const report = (): void => {
    if (innerHeight === 0) return;
    width = findWidth(root, innerWidth / innerHeight);
    window.parent.postMessage({ type: 'talk:width', width } satisfies WidthReport, '*');
  };
  report();
  addEventListener('resize', report);
  document.fonts.addEventListener('loadingdone', report);
  // The iframe's width is rounded after scaling.
  void reportFit(root, () => 'ready' in root.dataset && Math.abs(innerWidth - width) <= 2);
  new MutationObserver(report).observe(root, { attributeFilter: ['data-scenario'] });
  // A step may only shrink the figure, so that its scale does not go back and forth.
  new ResizeObserver(() => {
    if (measureToBar(root) > innerHeight + 1) requestAnimationFrame(report);
  }).observe(root);
}
