import { on } from 'svelte/events';

/** Width under which caption and bar cover a large part of a picture. */
const PHONE_WIDTH_PX = 600;

const getOrder = (part: Element): number => Number(getComputedStyle(part).order);

/** Scrolls until the picture, caption and bar are all visible, but never the picture's top out of view. */
function uncoverPicture(root: HTMLElement, includesState: boolean): void {
  const caption = root.querySelector(':scope > .caption')!;
  const stage = root.querySelector(':scope > .stage')!;
  const state = [...root.querySelectorAll(':scope > .side > *')].filter(
    (part) => includesState && getOrder(part) <= getOrder(caption),
  );
  const bottom = Math.max(...[stage, ...state].map((part) => part.getBoundingClientRect().bottom));
  const overlap = bottom - caption.getBoundingClientRect().top;
  // A docked figure with the reader's run can scroll, so its bar does not stick to the window.
  const bar = root.querySelector(':scope.own-run.teaching > footer');
  const overhang = bar ? bar.getBoundingClientRect().bottom - innerHeight : 0;
  const top = Math.min(Math.max(overlap, overhang), stage.getBoundingClientRect().top);
  if (top >= 1) (root.matches('.expanded') ? root : window).scrollBy({ top, behavior: 'instant' });
}

/** On a phone, keeps the effect of a press from staying behind the caption. Returns its cleanup. */
export function uncoverAfterPresses(root: HTMLElement): () => void {
  const onClick = ({ target }: MouseEvent): void => {
    if (innerWidth >= PHONE_WIDTH_PX || !root.matches('.on-page')) return;
    const button = (target as Element).closest('button');
    if (!button || button.closest('.figure > header, .settings')) return;
    const { frame } = root.dataset;
    const isInBar = button.closest('footer') !== null;
    // The bar stays under the finger. Any other button scrolls along, so it moves only if it must.
    requestAnimationFrame(() => {
      if (isInBar || root.dataset.frame !== frame) uncoverPicture(root, isInBar);
    });
  };
  return on(root, 'click', onClick, { capture: true });
}
