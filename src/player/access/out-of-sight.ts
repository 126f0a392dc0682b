/** A lower strip of a figure shows neither its picture nor a control. */
const MIN_VISIBLE_PX = 32;
/** Keys that operate a control. Tab shows what it focuses, and modifiers may be a screen reader's. */
const OPERATING_KEY = /^(.|Enter|Escape|Backspace|Delete|Home|End|Page.+|Arrow.+)$/;
const TEXT_BLOCKS = 'main :is(h1, h2, h3, p, li):not(.figure *, .game *, .contents *)';
/** Share of the window's height above the text that is taken to be read. */
const READING_SHARE = 0.4;
/** Distances by which browsers scroll for an arrow key and for a page key. */
const LINE_PX = 40;
const PAGE_SHARE = 0.875;

/** Tests whether a figure is in the window. One that another has replaced is to the left of it. */
export function isInSight(root: Element): boolean {
  const { top, right, bottom } = root.getBoundingClientRect();
  return right > 0 && Math.min(bottom, innerHeight - top) >= MIN_VISIBLE_PX;
}

/** Focuses the text that is being read, so that Tab and a screen reader continue from there. */
function focusText(): HTMLElement | undefined {
  const blocks = [...document.querySelectorAll<HTMLElement>(TEXT_BLOCKS)].filter((block) =>
    block.checkVisibility({ visibilityProperty: true }),
  );
  const line = READING_SHARE * innerHeight;
  // If a figure fills the window from that line on, the text above it is the last that is in view.
  const reached = blocks.filter((each) => each.getBoundingClientRect().top < innerHeight);
  const block =
    reached.find((each) => each.getBoundingClientRect().bottom > line) ?? reached.at(-1);
  if (block && !block.hasAttribute('tabindex')) {
    block.tabIndex = -1;
    block.style.outline = 'none';
    block.addEventListener('blur', () => block.removeAttribute('tabindex'), { once: true });
  }
  block?.focus({ preventScroll: true });
  return block;
}

/** Scrolls as the browser does for a key, since a slider or a menu would take that key for itself. */
function scrollForKey(key: string): void {
  const whole = document.documentElement.scrollHeight;
  const page = PAGE_SHARE * innerHeight;
  const down: Record<string, number> = { End: whole, PageDown: page, ArrowDown: LINE_PX };
  const up: Record<string, number> = { Home: whole, PageUp: page, ArrowUp: LINE_PX };
  window.scrollBy(0, (down[key] ?? 0) - (up[key] ?? 0));
}

/**
 * Gives a key to the page, together with the focus, if the focused figure is out of sight. The focus
 * stays until then, because a screen reader scrolls the page too, and its cursor follows the focus.
 */
export function passKeysOutOfSight(root: HTMLElement, signal: AbortSignal): void {
  const onkeydown = (event: KeyboardEvent): void => {
    const { target, key, altKey, ctrlKey, metaKey } = event;
    if (!(target instanceof Element) || !root.contains(target)) return;
    if (altKey || ctrlKey || metaKey || !OPERATING_KEY.test(key) || isInSight(root)) return;
    // The browser scrolls back to a field in which the reader types, unless it has been replaced.
    if (target.matches(':read-write') && root.getBoundingClientRect().right > 0) return;
    const text = focusText();
    if (!text) return;
    event.stopPropagation();
    if (!text.dispatchEvent(new KeyboardEvent('keydown', event))) event.preventDefault();
    if (key === ' ' || !target.matches('input, select, textarea')) return;
    event.preventDefault();
    scrollForKey(key);
  };
  addEventListener('keydown', onkeydown, { capture: true, signal });
}
