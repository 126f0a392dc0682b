import { on } from 'svelte/events';

/** A bar this near to the window's edge is still under the finger once it sticks there. */
const AT_EDGE_PX = 12;

/**
 * Moves the caption from above the picture to the bar, once the reader has acted. The part that they
 * have pressed stays under their finger, and the picture does not move out of the window.
 */
function moveCaption(root: HTMLElement, pressed: PointerEvent | undefined): void {
  const getBox = (part: string): DOMRect | undefined =>
    root.querySelector(`:scope > ${part}`)?.getBoundingClientRect();
  const before = getBox('.stage')!.top;
  const bar = getBox('footer') ?? getBox('.stage')!;
  root.dataset.caption = 'before-bar';
  const { top } = getBox('.stage')!;
  const rise = before - top;
  if (rise < 1) return;
  const room = innerHeight - bar.bottom;
  let holdsPicture = top < 0;
  if (pressed && pressed.clientY < bar.top) holdsPicture = true;
  else if (pressed && room > AT_EDGE_PX) {
    // Both the picture and the bar can stay only if the caption fits under the bar.
    holdsPicture &&= pressed.clientY < bar.bottom && rise <= room;
    if (holdsPicture) root.dataset.caption = 'after-bar';
  }
  if (holdsPicture) scrollBy({ top: -rise, behavior: 'instant' });
}

/** Waits for the reader's first action on a figure. Returns its cleanup. */
export function moveCaptionOnAction(root: HTMLElement): () => void {
  let pressed: PointerEvent | undefined;
  const stopPresses = on(root, 'pointerdown', (event) => (pressed = event), { capture: true });
  // An observer runs after the step's motion has measured the picture, which must not move before.
  const observer = new MutationObserver(() => {
    if (root.matches('.on-page:not(.unplayed, [data-caption])')) moveCaption(root, pressed);
  });
  observer.observe(root, { attributeFilter: ['class'] });
  return () => {
    stopPresses();
    observer.disconnect();
  };
}
