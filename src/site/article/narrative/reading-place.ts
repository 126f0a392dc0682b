import { getReadingLine, measureCover, scrollToLine, type Trigger } from './triggers.ts';

/** Ways to keep the reader's place while the text moves. WebKit has no scroll anchoring. */

const BLOCKS =
  ':is(.article, .narrative, .dock) > :not(.narrative, .dock, .dock-parent, .contents, .guest, .folded-figure[open])';
const STORAGE_KEY = 'lockstep:scroll';

const blocks = [...document.querySelectorAll(BLOCKS)];
const scrollBy = (top: number): void => {
  // Even a distance of 0 would end the momentum of a swipe.
  if (Math.abs(top) >= 1) window.scrollBy({ top, behavior: 'instant' });
};

/** Finds the first block of the page that ends below a line. */
const findBlock = (line: number): Element | undefined =>
  blocks.find((block) => block.getBoundingClientRect().bottom > line && block.checkVisibility());

/** Makes a change to the page, and scrolls so that the text at the top of the window stays there. */
export function holdText(change: () => void): void {
  const block = window.scrollY > 0 ? findBlock(getReadingLine(0) / 4) : undefined;
  const before = block?.getBoundingClientRect().top ?? 0;
  change();
  if (block) scrollBy(block.getBoundingClientRect().top - before);
}

/**
 * Notes what is being read: the current passage if it is in view, or else the prose at the reading
 * line. Returns the function that brings it back to that line in another layout.
 */
export function notePlace(trigger: Trigger): () => void {
  if (window.scrollY === 0) return () => {};
  const cover = measureCover(trigger.scene);
  if (trigger.isPassage && trigger.element.getBoundingClientRect().bottom > cover)
    return () => scrollToLine(trigger);
  const line = getReadingLine(cover);
  const block = findBlock(line);
  if (!block) return () => {};
  const before = block.getBoundingClientRect();
  const share = Math.max(0, line - before.top) / (before.height || 1);
  return () => {
    // Beside the text, a figure's place has no box.
    const shown = blocks.slice(0, blocks.indexOf(block) + 1).findLast((each) => each.clientHeight);
    const { top, height } = shown!.getBoundingClientRect();
    scrollBy(top + share * height - getReadingLine(measureCover(trigger.scene)) - 2);
  };
}

/**
 * Tests whether the browser has restored the scroll offset at which the page was left. That offset
 * includes the spaces that docks reserve, so it is right only once they are reserved again.
 */
export function isOffsetRestored(): boolean {
  const getOffset = (): string => [location.pathname, innerWidth, Math.round(scrollY)].join();
  try {
    const left = sessionStorage.getItem(STORAGE_KEY);
    addEventListener('pagehide', () => {
      if (document.querySelector('[data-resumes]'))
        sessionStorage.setItem(STORAGE_KEY, getOffset());
    });
    return left === getOffset();
  } catch {
    // Storage is blocked.
    return false;
  }
}
