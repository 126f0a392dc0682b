import { getBox } from './slots.ts';

/** Fraction of the viewport's height that is below any pinned figure. */
const UNCOVERED_FRACTION = 0.75;
const GAP_PX = 24;
/** Time after a focus change within which scrolling, pinning and hydration settle. */
const SETTLE_MS = 500;

/** Scrolls the focused element out from under a pinned figure. The browser would centre it. */
function uncoverFocus(): void {
  const target = document.querySelector('.article :focus-visible');
  const pinned = document.querySelector('.pinned > .figure');
  if (!target || !pinned || target.closest('.pinned')) return;
  const { top, bottom } = getBox(target);
  const cover = getBox(pinned);
  if (top >= cover.bottom || bottom <= cover.top) return;
  const distance = target.closest('.figure-mount')
    ? Math.min(bottom - window.innerHeight + GAP_PX, top - GAP_PX)
    : top - UNCOVERED_FRACTION * window.innerHeight;
  window.scrollBy(0, distance);
}

/** Keeps what the keyboard focuses visible. Returns the function to call after each layout change. */
export function keepFocusUncovered(): () => void {
  let deadline = 0;
  let isClicking = false;
  // A text field is `:focus-visible` after a click too, but is then in view already.
  document.addEventListener('mousedown', () => {
    isClicking = true;
    setTimeout(() => (isClicking = false));
  });
  // Enter on a sentence pins its figure, and must not scroll.
  document.addEventListener('click', () => (deadline = 0), true);
  document.addEventListener('focusin', () => {
    if (isClicking) return;
    deadline = performance.now() + SETTLE_MS;
    uncoverFocus();
  });
  return () => performance.now() < deadline && uncoverFocus();
}
