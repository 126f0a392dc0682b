import { on } from 'svelte/events';
import { TWO_COLUMNS } from '../layout/breakpoints.ts';

const getOrder = (part: Element): number => Number(getComputedStyle(part).order);

/** Returns what scrolls a figure's picture; `null` if the figure stays while its text scrolls. */
function getScroller(root: HTMLElement): HTMLElement | Window | null {
  if (root.matches('.expanded')) return root;
  const isBesideText = root.matches('.teaching') && matchMedia(TWO_COLUMNS).matches;
  return isBesideText || root.closest('[data-docked]') ? null : window;
}

/** Scrolls until the picture, caption and bar are all visible, but never the picture's top out of view. */
function uncoverPicture(root: HTMLElement, includesState: boolean): void {
  const scroller = getScroller(root);
  if (!scroller) return;
  const caption = root.querySelector(':scope > .caption')!;
  const stage = root.querySelector(':scope > .stage')!;
  // In a comparison, scrolling to the state would hide the titles of the branches.
  const rest = ':scope:not(.comparing) > .side > *, :scope > .opposite';
  const state = [...root.querySelectorAll(rest)].filter(
    (part) => includesState && getOrder(part) <= getOrder(caption),
  );
  // The stage itself is stretched to the height of a panel beside it.
  const parts = [...stage.querySelectorAll(':scope > :not(.visually-hidden), .sheet'), ...state];
  const bottom = Math.max(...parts.map((part) => part.getBoundingClientRect().bottom));
  const overlap = bottom - caption.getBoundingClientRect().top;
  const top = Math.min(overlap, stage.getBoundingClientRect().top);
  if (top >= 1) scroller.scrollBy({ top, behavior: 'instant' });
}

/** Keeps the effect of a press or a shortcut from staying behind the caption. Returns its cleanup. */
export function uncoverAfterPresses(root: HTMLElement): () => void {
  const onPress = (event: Event): void => {
    const target = event.target as Element;
    const isKey = event.type === 'keydown';
    if (!root.matches('.on-page')) return;
    if (!isKey && target.closest('.figure > header, .settings, .view')) return;
    const { frame } = root.dataset;
    const isInBar = !isKey && target.closest('footer :is(button, input)') !== null;
    // The bar stays under the pointer. Any other control scrolls along, so it moves only if it must.
    requestAnimationFrame(() => {
      const hasStepped = root.dataset.frame !== frame && (!isKey || event.defaultPrevented);
      if (isInBar || hasStepped) uncoverPicture(root, isInBar || isKey);
    });
  };
  const stopClicks = on(root, 'click', onPress, { capture: true });
  // The arrow keys step a page's only figure wherever the focus is.
  const stopKeys = on(window, 'keydown', onPress, { capture: true });
  return () => {
    stopClicks();
    stopKeys();
  };
}
