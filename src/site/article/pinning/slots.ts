/** Places of figures in an article, and the position at which its text is being read. */

/** Place of a figure, with the pointing sentences up to the next figure. */
export interface Slot {
  readonly element: HTMLElement;
  readonly figure: HTMLElement;
  readonly sentences: HTMLElement[];
}

/** Height of a figure's header. A figure is pinned once that has scrolled out. */
const HEADER_PX = 44;
/** Fraction of the viewport's height that a pinned figure covers at most. */
const MAX_COVERED = { narrow: 0.45, wide: 0.55 };
/** Position of the reading line, as a fraction of the height that a pinned figure leaves. */
const READING_LINE = 0.35;
const NARROW_VIEWPORT = matchMedia('(max-width: 599px)');

export const getBox = (element: Element): DOMRect => element.getBoundingClientRect();
const getParagraph = (sentence: Element): Element =>
  sentence.closest('p, li, td, .article > *') ?? sentence;

export function listSlots(article: Element): readonly Slot[] {
  const slots: Slot[] = [];
  for (const element of article.querySelectorAll<HTMLElement>('.figure-mount, a[data-points]')) {
    const figure = element.querySelector<HTMLElement>('section.figure');
    if (figure) slots.push({ element, figure, sentences: [] });
    else slots.at(-1)?.sentences.push(element);
  }
  return slots;
}

export function isInViewport(element: Element): boolean {
  const { top, bottom } = getBox(element);
  return bottom > 0 && top < window.innerHeight;
}

/** Tests whether a figure is in the viewport, in its place, from its picture down to its bar. */
export function isWholeInSlot({ element, figure }: Slot): boolean {
  if (element.matches('.pinned')) return false;
  const end = figure.querySelector('.transport') ?? figure.querySelector('.caption')!;
  return getBox(figure).top > -HEADER_PX && getBox(end).bottom <= window.innerHeight;
}

export const isHeaderScrolledOut = ({ element, figure }: Slot): boolean =>
  getBox(element).top + Number.parseFloat(getComputedStyle(figure).marginTop) <= -HEADER_PX;

/** Returns the height that a pinned figure may have, in CSS pixels. */
export const getPinnedShare = (): number =>
  MAX_COVERED[NARROW_VIEWPORT.matches ? 'narrow' : 'wide'] * window.innerHeight;

function getReadingLine(): number {
  const share = getPinnedShare();
  return share + READING_LINE * (window.innerHeight - share);
}

/** Finds the slot whose text is being read: the last one that ends above the reading line. */
export const findSlotBeingRead = (slots: readonly Slot[]): Slot | undefined =>
  slots.findLast(({ element }) => getBox(element).bottom <= getReadingLine());

/** Finds the last sentence after a slot that has passed the reading line. */
export function findSentenceBeingRead({ element, sentences }: Slot): HTMLElement | undefined {
  // While a low figure is whole in the viewport, the reader still looks at it and not at the text.
  const { top, height } = getBox(element);
  const line = Math.min(getReadingLine(), height - top);
  return sentences.findLast((each) => each.checkVisibility() && getReadingPosition(each) <= line);
}

/** Returns a sentence's vertical position, offset so that of two in a line the left comes first. */
function getReadingPosition(sentence: HTMLElement): number {
  const first = sentence.getClientRects()[0]!;
  const column = getBox(getParagraph(sentence));
  return first.top + (first.height * (first.left - column.left)) / column.width;
}

/** Returns the bottom edge of the slot's last paragraph with a pointing sentence; 0 if none. */
export function getTextBottom({ sentences }: Slot): number {
  const last = sentences.findLast((sentence) => sentence.checkVisibility());
  return last ? getBox(getParagraph(last)).bottom : 0;
}
