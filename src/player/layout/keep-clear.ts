import { TWO_COLUMNS } from './breakpoints.ts';

const getBox = (element: Element): DOMRect => element.getBoundingClientRect();
export const getOrder = (part: Element): number => Number(getComputedStyle(part).order);

/** Returns what scrolls a figure's picture; `null` if the figure stays while its text scrolls. */
function getScroller(root: Element): Element | Window | null {
  if (root.matches('.expanded')) return root;
  const isBesideText = root.matches('.narrative .teaching') && matchMedia(TWO_COLUMNS).matches;
  return isBesideText || root.closest('[data-docked]') ? null : window;
}

/**
 * Scrolls a figure or a game until `parts` end above its caption, and its bar is in the window. The
 * top of the picture stays in view, unless `needed` would then remain covered.
 */
export function keepClear(root: Element, parts: readonly Element[], needed?: Element | null): void {
  const band = [...root.querySelectorAll(':scope > :is(.caption, footer, .foot)')]
    // A question above the picture covers nothing.
    .filter((part) => getOrder(part) >= 0 && getBox(part).height > 0)
    .map(getBox);
  const edge = Math.min(...band.map(({ top }) => top));
  const getOverlap = (part: Element): number => getBox(part).bottom - edge;
  const wanted = Math.max(
    ...parts.map(getOverlap),
    ...band.map(({ bottom }) => bottom - innerHeight),
  );
  const allowed = Math.min(wanted, getBox(root.querySelector(':scope > .stage')!).top);
  const top = Math.max(allowed, needed ? getOverlap(needed) : 0);
  if (top >= 1) getScroller(root)?.scrollBy({ top, behavior: 'instant' });
}

/** Attachment for a part of a stage that appears later than the press, such as a search's result. */
export function stayClear(part: Element): () => void {
  const observer = new ResizeObserver(() => keepClear(part.closest('.figure')!, [part]));
  observer.observe(part);
  return () => observer.disconnect();
}
