import { on } from 'svelte/events';

/** Width under which caption and bar cover a large part of a picture. */
const PHONE_WIDTH_PX = 600;

const getOrder = (part: Element): number => Number(getComputedStyle(part).order);

/** Scrolls the picture out from under the caption, but never the picture's top out of view. */
function uncoverPicture(root: HTMLElement, includesState: boolean): void {
  const caption = root.querySelector(':scope > .caption')!;
  const stage = root.querySelector(':scope > .stage')!;
  const state = [...root.querySelectorAll(':scope > .side > *')].filter(
    (part) => includesState && getOrder(part) <= getOrder(caption),
  );
  const bottom = Math.max(...[stage, ...state].map((part) => part.getBoundingClientRect().bottom));
  const overlap = bottom - caption.getBoundingClientRect().top;
  const top = Math.min(overlap, stage.getBoundingClientRect().top);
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
