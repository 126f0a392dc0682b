import { FRAGMENT, isFigure, listFigures } from './slide-stops.ts';

/** Turns the stops of slide files into pages of a PDF, for tools that print each slide only once. */

/** Marks a slide that exists only for print. */
export const COPY = 'data-lockstep-copy';

/** Lists a slide's fragments in the order of the presses that show them. */
function listInOrder(slide: Element): readonly HTMLElement[] {
  const getIndex = (fragment: HTMLElement): number => Number(fragment.dataset.fragmentIndex ?? 0);
  const fragments = [...slide.querySelectorAll<HTMLElement>(FRAGMENT)];
  return fragments.sort((a, b) => getIndex(a) - getIndex(b));
}

/** Fixes a slide as it is before the fragment at a position is shown. */
function pinSlide(slide: Element, position: number): void {
  const fragments = listInOrder(slide);
  for (const fragment of fragments.slice(position)) {
    if (fragment.matches('.fragment')) fragment.classList.remove('visible');
    else fragment.style.visibility = 'hidden';
  }
  for (const figure of listFigures(slide)) {
    const shown = fragments.slice(0, position).filter((each) => each.parentElement === figure);
    figure.setAttribute('step', String(shown.length));
  }
}

/**
 * Puts a copy before a slide for each stop but the last. The slide's own fragments appear on the
 * page of the stop at which they appear on screen. Returns the function that undoes this.
 */
export function repeatSlide(slide: Element): () => void {
  const copies = listInOrder(slide).flatMap((fragment, position) => {
    if (!isFigure(fragment.parentElement)) return [];
    const copy = slide.cloneNode(true) as Element;
    copy.removeAttribute('id');
    copy.toggleAttribute(COPY, true);
    pinSlide(copy, position);
    return [copy];
  });
  pinSlide(slide, Infinity);
  slide.before(...copies);
  return () => {
    for (const copy of copies) copy.remove();
    for (const figure of listFigures(slide)) figure.removeAttribute('step');
  };
}
