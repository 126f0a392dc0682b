/**
 * Finds the height that is left for the figures of a slide. Distances are in the slide's own pixels.
 * They come from offsets, which a deck's scaling and transitions do not change.
 */

/** A slide of reveal.js, Quarto, Marp or Slidev. */
const SLIDE = '.reveal section, foreignObject > section, .slidev-page';
/** Footers that a deck draws over every slide. */
const DECK_FOOTER = 'footer, .footer, .slide-logo';

/** Limits of a figure's height, as shares of its slide's. A full slide overflows at the minimum. */
export const MAX_SHARE = 0.75;
const MIN_SHARE = 0.25;
/** Share of the slide's height that stays free above its edge or footer. */
const GAP_SHARE = 0.025;
/** A positioned element is a footer if it lies below one share of the slide, and reaches the other. */
const FOOTER_SHARES = { top: 0.75, bottom: 0.9 };

interface Extent {
  readonly top: number;
  readonly bottom: number;
}

export const findSlide = (element: Element): HTMLElement | null => element.closest(SLIDE);

/** A slide of reveal.js is only as high as its content, so its height is that of the deck. */
function measureSlideHeight(slide: HTMLElement): number {
  const slides = slide.closest<HTMLElement>('.reveal .slides');
  if (!slides) return slide.offsetHeight;
  // The scroll view sets this property to `auto` on each page, so it is read above the pages.
  const stated = getComputedStyle(slides).getPropertyValue('--slide-height');
  return Number.parseFloat(stated.endsWith('px') ? stated : slides.style.height) || innerHeight;
}

function measure(element: HTMLElement, slide: HTMLElement): Extent {
  let top = 0;
  let each: Element | null = element;
  while (each instanceof HTMLElement && each !== slide && slide.contains(each)) {
    top += each.offsetTop;
    each = each.offsetParent;
  }
  return { top, bottom: top + element.offsetHeight };
}

const isLaidOut = (element: Element): element is HTMLElement =>
  element instanceof HTMLElement && element.offsetHeight > 0;

/** Lists the footers that are outside all slides. */
function listDeckFooters(slide: HTMLElement): readonly Extent[] {
  const frame = slide.closest('.slides') ?? slide.offsetParent;
  // On paper and in the scroll view, all slides of reveal.js share one long frame.
  if (!frame || slide.closest('.reveal-print, .reveal-scroll')) return [];
  const { y, width } = frame.getBoundingClientRect();
  const scale = width / slide.offsetWidth;
  return [...document.querySelectorAll(DECK_FOOTER)]
    .filter((footer) => isLaidOut(footer) && !findSlide(footer))
    .map((footer) => footer.getBoundingClientRect())
    .map(({ top, bottom }) => ({ top: (top - y) / scale, bottom: (bottom - y) / scale }));
}

/** Returns how far down the content of a slide may reach. */
function findLimit(slide: HTMLElement, height: number): number {
  const gap = GAP_SHARE * height;
  const positioned = [...slide.querySelectorAll('*')]
    .filter(isLaidOut)
    .filter((element) => /absolute|fixed/.test(getComputedStyle(element).position))
    .map((element) => measure(element, slide));
  const footerTops = [...positioned, ...listDeckFooters(slide)]
    .filter(({ top }) => top > FOOTER_SHARES.top * height)
    .filter(({ bottom }) => bottom > FOOTER_SHARES.bottom * height)
    .map(({ top }) => top - gap / 2);
  // reveal.js has a margin around its slides.
  const limit = Math.min(slide.closest('.reveal') ? height : height - gap, ...footerTops);
  // Centring moves the content down by half of the free height.
  return isCentredByScript(slide) ? 2 * limit - height : limit;
}

export const isCentredByScript = (slide: Element): boolean =>
  slide.matches('.reveal.center section, .reveal section.center');

/** Lists the elements that a higher figure can push down: itself, those around it, and later ones. */
function listPushed(figure: HTMLElement, slide: HTMLElement): readonly HTMLElement[] {
  const pushed: Element[] = [slide];
  for (let parent: Element = figure; parent !== slide; parent = parent.parentElement!)
    for (let each: Element | null = parent; each; each = each.nextElementSibling) pushed.push(each);
  return pushed.filter(isLaidOut);
}

/**
 * Gives a slide's figures the largest common height at which they push nothing past the limit, and
 * returns whether that height has changed. It searches, since grids and centring share out the room.
 */
export function fitFigures(slide: HTMLElement, figures: readonly HTMLElement[]): boolean {
  if (slide.offsetWidth === 0) return false;
  const height = measureSlideHeight(slide);
  const before = slide.style.getPropertyValue('--lockstep-room');
  const setRoom = (px: number): void => slide.style.setProperty('--lockstep-room', `${px}px`);
  let [low, high] = [Math.floor(MIN_SHARE * height), Math.floor(MAX_SHARE * height)];
  slide.style.setProperty('--lockstep-slide', `${height}px`);
  setRoom(low);
  const limit = findLimit(slide, height);
  // What overflows even beside the smallest figure is not the figure's doing.
  const limits = figures
    .flatMap((figure) => listPushed(figure, slide))
    .map((element) => ({ element, max: Math.max(limit, measure(element, slide).bottom) }));
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    setRoom(middle);
    if (limits.every(({ element, max }) => measure(element, slide).bottom <= max)) low = middle;
    else high = middle - 1;
  }
  setRoom(low);
  return before !== `${low}px`;
}
