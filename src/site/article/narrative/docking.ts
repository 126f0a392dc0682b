import { getFoldingCaption, greatestHeights, isWide, type Scene, twoColumns } from './marks.ts';
import { fitPiece } from './piece-fit.ts';

/** Clearance between a docked figure and what the keyboard has focused. */
const GAP_PX = 16;

const getFigure = ({ mount }: Scene): HTMLElement => mount.querySelector(':scope > .figure')!;

/** Tests whether a figure has room for everything but its state, which scrolls in what is left. */
function fitsItsHeight(scene: Scene): boolean {
  const figure = getFigure(scene);
  if (figure.closest('.figure-place')) return fitPiece(scene, figure);
  const state = figure.querySelector<HTMLElement>(':scope > .side > .state');
  return figure.scrollHeight - (state?.offsetHeight ?? 0) <= figure.clientHeight + 1;
}

/** Gives `docked-caption.css` the height of each caption, which grows with a reader's own run. */
const captionObserver = new ResizeObserver((entries) => {
  for (const { target } of entries) {
    const mount = target.closest<HTMLElement>('[data-mount]');
    mount?.style.setProperty('--caption-height', `${target.clientHeight}px`);
  }
});

/** Keeps the height of a figure's caption up to date. A figure may replace it when it starts. */
export function observeCaption(scene: Scene): void {
  const caption = getFoldingCaption(scene);
  if (caption) captionObserver.observe(caption, { box: 'border-box' });
}

/**
 * Decides which figures stay at the top of a window with one column. `narrative.css` limits the
 * height of a docked figure. One that overflows even with its state shortened stays in its place.
 */
export function updateDocking(scenes: readonly Scene[]): void {
  const candidates = scenes.filter(
    (scene) => !isWide(scene) && scene.dock.querySelector('.passage'),
  );
  for (const { dock } of candidates) dock.toggleAttribute('data-docked', !twoColumns.matches);
  if (twoColumns.matches) return;
  const overflowing = candidates.filter((scene) => !fitsItsHeight(scene));
  for (const { dock } of overflowing) dock.removeAttribute('data-docked');
  const heights = candidates.map(({ mount }) => mount.offsetHeight);
  for (const [i, { dock }] of candidates.entries())
    dock.style.setProperty('--figure-height', `${heights[i]}px`);
  for (const scene of candidates) {
    greatestHeights.delete(scene);
    observeCaption(scene);
  }
}

/** Opens the folded section that contains an element. */
export function unfold(element: Element): void {
  element.closest('.folded-figure')?.setAttribute('open', '');
}

/** Tests whether the reader sees a figure together with its passages. */
export const accompaniesText = ({ dock }: Scene): boolean =>
  twoColumns.matches || 'docked' in dock.dataset;

/** Scrolls a figure's state out from under the caption, which sticks to the window's bottom edge. */
function uncoverState(state: Element): void {
  const caption = state.closest('.figure')!.querySelector('.caption')!;
  const overlap = state.getBoundingClientRect().bottom - caption.getBoundingClientRect().top;
  if (overlap > 0) window.scrollBy({ top: overlap, behavior: 'instant' });
}

/** Scrolls an element out from under a docked figure, or from under its own figure's caption. */
export function uncover(element: Element): void {
  const state = element.closest('.teaching > .side > .state');
  if (state && !twoColumns.matches) {
    // The browser leaves a control where it is if any part of it shows.
    element.scrollIntoView({ block: 'nearest' });
    uncoverState(state);
  }
  const mount = element.closest('[data-docked]')?.querySelector('[data-mount]');
  if (!mount || element.closest('.figure')) return;
  // A link may be left with only its top pixel in the window.
  element.scrollIntoView({ block: 'nearest', behavior: 'instant' });
  const [cover, { top }] = [mount.getBoundingClientRect(), element.getBoundingClientRect()];
  // At the end of its dock the figure has moved up, and comes down again with the text.
  if (top < cover.bottom)
    window.scrollBy({ top: top - cover.height - GAP_PX, behavior: 'instant' });
}
