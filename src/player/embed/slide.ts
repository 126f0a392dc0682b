import type { EmbedContext } from './context.ts';
import { observeMinFont } from './min-font.ts';

/**
 * Layout of `view=slide`: the figure gets the narrowest layout width at which it fits the aspect
 * ratio of the viewport, and is scaled to it. Lengths are in layout pixels, before that scale.
 */

/** Narrowest layout widths. At 640 px the smallest text of a figure, 12 px, equals 18 pt. */
const MIN_WIDTH_PX = { landscape: 640, portrait: 390 } as const;
const MAX_WIDTH_PX = 1600;
/** Largest step of the search, which must not skip a width at which a stage gets lower. */
const WIDTH_STEP_PX = 24;

/** Width of a 16:9 slide in points. */
const SLIDE_WIDTH_PT = 960;
const MIN_TEXT_PT = 18;
/** Layout width from which text of 18 pt, 16 px and more, would outgrow the shapes around it. */
const WIDE_LAYOUT_PX = 850;
/** Layout width up to which a slide makes room for the figure's state. */
const MAX_STATE_LAYOUT_PX = 800;
/** Minimum font size of a wide layout, which only a low frame needs. */
const WIDE_MIN_FONT_PX = 13;
const MIN_CAPTION_PX = 15;
const MAX_CAPTION_PX = 20;

const getMinFont = (width: number): number =>
  width < WIDE_LAYOUT_PX ? (width * MIN_TEXT_PT) / SLIDE_WIDTH_PT : WIDE_MIN_FONT_PX;

/** Returns the narrowest layout width, which a figure may raise by `--min-slide-width`. */
function getMinWidth(root: HTMLElement, aspect: number): number {
  if (aspect < 1) return MIN_WIDTH_PX.portrait;
  const ownWidth = getComputedStyle(root).getPropertyValue('--min-slide-width');
  return Number.parseFloat(ownWidth) || MIN_WIDTH_PX.landscape;
}

/** Lays the figure out at a width and a font size of the caption, and returns its height. */
type LayOut = (width: number, captionSize: number) => number;

/**
 * Finds the narrowest layout width under `maxWidth` at which the figure fills the viewport's width,
 * so that its smallest text has 18 pt; `null` if it is too high at all of them.
 */
function findLegibleWidth(
  layOut: LayOut,
  minWidth: number,
  maxWidth: number,
  aspect: number,
): number | null {
  let width = minWidth;
  while (width < maxWidth) {
    const neededWidth = Math.ceil(layOut(width, MIN_CAPTION_PX) * aspect);
    if (neededWidth <= width) return width;
    width = Math.min(neededWidth, width + WIDTH_STEP_PX);
  }
  return null;
}

/** Finds the layout width with the largest scale. `aspect` is the viewport's width by height. */
function findWidth(layOut: LayOut, minWidth: number, aspect: number): number {
  let width = minWidth;
  // `span` is the viewport's width in layout pixels, so the smallest gives the largest scale.
  let best = { width, span: Number.POSITIVE_INFINITY };
  while (width <= MAX_WIDTH_PX) {
    const neededWidth = Math.ceil(layOut(width, MIN_CAPTION_PX) * aspect);
    const span = Math.max(width, neededWidth);
    if (span <= best.span) best = { width, span };
    if (width >= best.span) break;
    width = Math.min(best.span, width + WIDTH_STEP_PX);
  }
  return best.width;
}

/**
 * Shows the figure's state if it fits at 18 pt, and returns the layout width for that; else `null`.
 * A state with buttons is left out, since a slide would show gaps in their place.
 */
function findWidthWithState(
  root: HTMLElement,
  layOut: LayOut,
  minWidth: number,
  aspect: number,
): number | null {
  const state = root.querySelector('.side > .state');
  const isCandidate =
    state !== null && !state.querySelector('button:not(.has-content), input, select, textarea');
  root.toggleAttribute('data-with-state', isCandidate);
  if (!isCandidate) return null;
  // A portrait layout must stay narrow, or its text would shrink.
  const maxWidth = aspect < 1 ? minWidth + 1 : MAX_STATE_LAYOUT_PX;
  const width = findLegibleWidth(layOut, minWidth, maxWidth, aspect);
  root.toggleAttribute('data-with-state', width !== null);
  return width;
}

/** Applies the largest caption size at which the figure is at most `maxHeight` high. */
function enlargeCaption(layOut: LayOut, width: number, maxHeight: number): void {
  for (let size = MAX_CAPTION_PX; size >= MIN_CAPTION_PX; size -= 1) {
    if (layOut(width, size) <= maxHeight) return;
  }
}

/** Fits a figure to its viewport, with picture and caption whole, whenever either changes size. */
export function fillFrame({ root }: EmbedContext): void {
  root.toggleAttribute('data-top-level', window === window.top);
  const minFonts = [...root.querySelectorAll<HTMLElement>(':scope > :is(.stage, .side)')].map(
    observeMinFont,
  );
  const layOut: LayOut = (width, captionSize) => {
    root.style.width = `${width}px`;
    root.style.setProperty('--caption-size', `${captionSize}px`);
    for (const minFont of minFonts) minFont.set(getMinFont(width));
    return root.offsetHeight;
  };
  /** Height of the figure after the last fit; any other height means that its content has changed. */
  let fittedHeight = 0;
  const refit = (): void => {
    const { clientWidth, clientHeight } = document.documentElement;
    // The iframe of a hidden slide has no size.
    if (clientWidth === 0 || clientHeight === 0) return;
    const aspect = clientWidth / clientHeight;
    const minWidth = getMinWidth(root, aspect);
    const width =
      findWidthWithState(root, layOut, minWidth, aspect) ??
      findLegibleWidth(layOut, minWidth, WIDE_LAYOUT_PX, aspect) ??
      findWidth(layOut, minWidth, aspect);
    enlargeCaption(layOut, width, width / aspect);
    fittedHeight = root.offsetHeight;
    root.style.setProperty('--layout-width', `${width}px`);
    root.style.setProperty('--layout-height', `${fittedHeight}px`);
    root.style.scale = String(Math.min(clientWidth / width, clientHeight / fittedHeight));
  };
  refit();
  new ResizeObserver(() => {
    // Resizing an element in its own observer's callback is reported as an error.
    if (root.offsetHeight !== fittedHeight) requestAnimationFrame(refit);
  }).observe(root);
  window.addEventListener('resize', refit);
  matchMedia('print').addEventListener('change', refit);
  document.fonts.addEventListener('loadingdone', refit);
}
