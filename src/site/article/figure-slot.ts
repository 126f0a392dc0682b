/** Geometry of a figure in an article, in its place and pinned. */

/** Place of a figure in the article, with the pointing sentences up to the next figure. */
export interface Slot {
  readonly element: HTMLElement;
  readonly figure: HTMLElement;
  readonly sentences: HTMLElement[];
  /** Distance from the slot's top to the picture's top, less `TOP_PADDING_PX`. */
  headerHeight: number;
  /** Bottom margin of the figure, in CSS pixels. */
  margin: number;
}

const TOP_PADDING_PX = 10;
/** A figure taller than the viewport is pinned once its end is above this fraction of it. */
const TALL_FIGURE_THRESHOLD = 0.92;
/** Largest fraction of the viewport's height that a figure covers without a press. */
const MAX_COVERED_FRACTION = { narrow: 0.45, wide: 0.55 };
/** Height below a pinned picture: for all controls, and for the compact bar (class `tight`). */
const FULL_BAR_PX = { narrow: 150, wide: 132 };
const COMPACT_BAR_PX = { narrow: 88, wide: 64 };
/** Smallest zoom of a pinned picture, at which labels of 13 px keep 11 px. */
const MIN_ZOOM = 0.84;
const MIN_PRESSED_ZOOM = 0.7;
const NARROW_VIEWPORT = matchMedia('(max-width: 799px)');

export const getBox = (element: Element) => element.getBoundingClientRect();
/** Returns the child of the article that contains a sentence. */
export const getParagraph = (sentence: Element) => sentence.closest('.article > *')!;

export function isInViewport(element: Element): boolean {
  const { top, bottom } = getBox(element);
  return bottom > 0 && top < window.innerHeight;
}
export const isHeaderScrolledOut = ({ element, headerHeight }: Slot) =>
  getBox(element).top + headerHeight <= 0;
export const isVisibleInSlot = (slot: Slot) =>
  !isHeaderScrolledOut(slot) && isInViewport(slot.element);

function findPicture({ figure }: Slot): Element | undefined {
  const pictures = figure.querySelector('.stage')!.getElementsByClassName('picture');
  return [...pictures].find((picture) => picture.checkVisibility());
}

/** Returns the unzoomed height of a pinned stage: the picture, and elements marked `data-kept`. */
function getPictureHeight(slot: Slot): number {
  const stage = slot.figure.querySelector('.stage')!;
  const kept = [...stage.querySelectorAll('[data-kept]')].filter((one) => one.checkVisibility());
  const bottom = Math.max(
    ...[findPicture(slot) ?? stage, ...kept].map((one) => getBox(one).bottom),
  );
  const { zoom, paddingTop } = getComputedStyle(stage);
  const height = (bottom - getBox(stage).top) / (Number(zoom) || 1) + stage.scrollTop;
  return Math.round(height - Number.parseFloat(paddingTop)) + TOP_PADDING_PX;
}

export function measure(slot: Slot): void {
  const picture = findPicture(slot);
  if (slot.element.matches('.folded') || !picture) return;
  slot.headerHeight = getBox(picture).top - getBox(slot.element).top - TOP_PADDING_PX;
  slot.margin = Number.parseFloat(getComputedStyle(slot.figure).marginBottom);
}

/** Returns the bottom edge of the slot's last paragraph with a pointing sentence; 0 if none. */
export function getTextBottom({ sentences }: Slot): number {
  const last = sentences.findLast((sentence) => sentence.checkVisibility());
  return last ? getBox(getParagraph(last)).bottom : 0;
}

/** Tests whether the text after a slot has scrolled far enough to need a pinned figure. */
export function needsPinning(slot: Slot): boolean {
  const { height, bottom } = getBox(slot.element);
  const end = bottom - slot.margin;
  const tall = height - slot.headerHeight > window.innerHeight;
  return getTextBottom(slot) > 0 && end <= window.innerHeight * (tall ? TALL_FIGURE_THRESHOLD : 1);
}

const getLayout = () => (NARROW_VIEWPORT.matches ? 'narrow' : 'wide');

/** Returns the zoom at which a pinned figure covers exactly its share of the viewport. */
function getFittingZoom(slot: Slot): number {
  const layout = getLayout();
  const room = MAX_COVERED_FRACTION[layout] * window.innerHeight - COMPACT_BAR_PX[layout];
  return room / getPictureHeight(slot);
}

/** Tests whether scrolling alone may pin a figure: it has no open question, and fits legibly. */
export const mayStayPinned = (slot: Slot): boolean =>
  !slot.figure.matches('.inviting') && getFittingZoom(slot) >= MIN_ZOOM;

/**
 * Sets the zoom and least height of a pinned figure. `slotHeight`: the visible part of its slot.
 * `maxHeight`: the room beside a pressed sentence, where a smaller picture is better than a cut one.
 */
export function fitPinnedFigure(slot: Slot, slotHeight: number, maxHeight: number): void {
  const { classList, style } = slot.element;
  const layout = getLayout();
  const pictureHeight = getPictureHeight(slot);
  const isTight = slotHeight < pictureHeight + FULL_BAR_PX[layout];
  const uncutZoom = Math.max(
    MIN_PRESSED_ZOOM,
    (maxHeight - COMPACT_BAR_PX[layout]) / pictureHeight,
  );
  const zoom = isTight ? Math.min(1, uncutZoom, Math.max(MIN_ZOOM, getFittingZoom(slot))) : 1;
  classList.toggle('tight', isTight);
  style.setProperty('--picture-zoom', String(zoom));
  style.setProperty('--bar', `${COMPACT_BAR_PX[layout]}px`);
  style.setProperty('--folded', `${zoom * pictureHeight + COMPACT_BAR_PX[layout]}px`);
}
