import { MAX_COLUMN_ASPECT } from '../layout/breakpoints.ts';
import { TALK_FRAME_NAME } from '../talk/talk.ts';
import { observeMinFont } from './min-font.ts';

/**
 * Layout of `view=slide`: the figure gets the narrowest layout width at which it fits the aspect
 * ratio of the viewport, and is scaled to it. Lengths are in layout pixels, before that scale.
 * `data-shape` marks a `column`, which may have a phone's layout, and a `row`, which is so low that
 * its caption is beside the picture.
 */

/** Narrowest layout widths. At 640 px the smallest text of a figure, 12 px, equals 18 pt. */
const MIN_WIDTH_PX = { slide: 640, column: 364 } as const;
const MAX_WIDTH_PX = 1600;
/** Largest step of the search, which must not skip a width at which a stage gets lower. */
const WIDTH_STEP_PX = 24;

/** Factor by which a column's state may widen its layout, and so shrink the picture. */
const MAX_STATE_COST = 1.02;
/** Layout width up to which a column has text to spare for its state: that of a phone. */
const ROOMY_COLUMN_PX = 391;
/** Layout width from which a low viewport has room for the caption beside the picture. */
const ROW_LAYOUT_PX = 1060;
/** Share of the width that the picture then has. */
const ROW_PICTURE_SHARE = 0.76;

/** Width of a 16:9 slide in points. */
const SLIDE_WIDTH_PT = 960;
/** A talk's sentence takes more of a slide than a title, so 18 pt would crowd its figure. */
const MIN_TEXT_PT = { slide: 18, talk: 16 } as const;
/** Layout width from which text of 18 pt, 18 px and more, would outgrow the shapes around it. */
const WIDE_LAYOUT_PX = 960;
/** Forms of a figure's state: its panel, a line of facts, or a line that it shares with the legend. */
const STATE_FORMS = ['panel', 'line', 'shared-line'] as const;
type StateForm = (typeof STATE_FORMS)[number];
/** Layout width up to which a slide makes room for each form. */
const MAX_STATE_LAYOUT_PX = { panel: 800, line: 880, 'shared-line': WIDE_LAYOUT_PX } as const;
/** Largest minimum font size of a layout that is wider still. */
const WIDE_MIN_FONT_PX = 16;
const MIN_CAPTION_PX = 15;
const MAX_CAPTION_PX = 20;

function getMinFont(root: HTMLElement, width: number): number {
  const isRow = root.dataset.shape === 'row';
  const points = MIN_TEXT_PT[window.name === TALK_FRAME_NAME && !isRow ? 'talk' : 'slide'];
  const size = ((isRow ? width * ROW_PICTURE_SHARE : width) * points) / SLIDE_WIDTH_PT;
  return width < WIDE_LAYOUT_PX ? size : Math.min(size, WIDE_MIN_FONT_PX);
}

/** Returns the narrowest layout width, which a figure may raise by a CSS property. */
function getMinWidth(root: HTMLElement, place: keyof typeof MIN_WIDTH_PX): number {
  const ownWidth = getComputedStyle(root).getPropertyValue(`--min-${place}-width`);
  return Number.parseFloat(ownWidth) || MIN_WIDTH_PX[place];
}

/** Lays the figure out at a width, with the smallest caption, and returns its height. */
type LayOut = (width: number) => number;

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
    const neededWidth = Math.ceil(layOut(width) * aspect);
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
    const neededWidth = Math.ceil(layOut(width) * aspect);
    const span = Math.max(width, neededWidth);
    if (span <= best.span) best = { width, span };
    if (width >= best.span) break;
    width = Math.min(best.span, width + WIDTH_STEP_PX);
  }
  return best.width;
}

/** Lists the forms in which a slide can show the figure's state, the most complete first. */
function listStateForms(root: HTMLElement): readonly StateForm[] {
  const panel = root.querySelector('.side > .state');
  // A slide would show gaps in place of a panel's controls.
  const hasPlainPanel =
    panel !== null && !panel.querySelector('button:not(.has-content), input, select, textarea');
  const hasLine = root.querySelector('.state-line') !== null;
  const hasLegend = root.querySelector('.side > .legend') !== null;
  const isPossible = { panel: hasPlainPanel, line: hasLine, 'shared-line': hasLine && hasLegend };
  return STATE_FORMS.filter((form) => isPossible[form]);
}

/** Applies the most complete form of the state for which `find` returns a layout width. */
function findState(root: HTMLElement, find: (form: StateForm) => number | null): number | null {
  for (const form of listStateForms(root)) {
    root.dataset.state = form;
    const width = find(form);
    if (width !== null) return width;
  }
  delete root.dataset.state;
  return null;
}

/** Gives a column the largest picture, and the state that then still fits. Returns the width. */
function arrangeColumn(root: HTMLElement, layOut: LayOut, aspect: number): number {
  root.dataset.shape = 'column';
  delete root.dataset.state;
  const width = findWidth(layOut, getMinWidth(root, 'column'), aspect);
  const maxWidth = Math.max(width * MAX_STATE_COST, ROOMY_COLUMN_PX);
  return findState(root, () => findLegibleWidth(layOut, width, maxWidth, aspect)) ?? width;
}

/** Gives a landscape viewport the most complete state that fits at 18 pt. Returns the width. */
function arrangeLandscape(root: HTMLElement, layOut: LayOut, aspect: number): number {
  delete root.dataset.shape;
  const minWidth = getMinWidth(root, 'slide');
  const findUnder = (maxWidth: number, share = 1): number | null =>
    findLegibleWidth(layOut, Math.ceil(minWidth / share), maxWidth, aspect);
  const width =
    findState(root, (form) => findUnder(MAX_STATE_LAYOUT_PX[form])) ?? findUnder(ROW_LAYOUT_PX);
  if (width !== null) return width;
  // A question needs the whole width.
  if (document.documentElement.dataset.ask) return findUnder(MAX_WIDTH_PX) ?? MAX_WIDTH_PX;
  root.dataset.shape = 'row';
  return findUnder(MAX_WIDTH_PX, ROW_PICTURE_SHARE) ?? MAX_WIDTH_PX;
}

/** Sets the size on the caption itself, since on the figure it would restyle the whole picture. */
function setCaptionSize(root: HTMLElement, width: number, size: number): void {
  const caption = root.querySelector<HTMLElement>(':scope > .caption')!;
  caption.style.setProperty('--caption-size', `${Math.max(size, getMinFont(root, width))}px`);
}

/** Applies the largest caption size at which the figure is at most `maxHeight` high. */
function enlargeCaption(root: HTMLElement, width: number, maxHeight: number): void {
  const maxSize = Math.round(MAX_CAPTION_PX * Math.max(1, width / WIDE_LAYOUT_PX));
  for (let size = maxSize; size >= MIN_CAPTION_PX; size -= 1) {
    setCaptionSize(root, width, size);
    if (root.offsetHeight <= maxHeight) return;
  }
}

/** Creates the function that fits a figure to its viewport, with picture and caption whole. */
export function createFitter(root: HTMLElement): () => void {
  const minFonts = [...root.querySelectorAll<HTMLElement>(':scope > :is(.stage, .side)')].map(
    observeMinFont,
  );
  const layOut: LayOut = (width) => {
    const minFont = getMinFont(root, width);
    root.style.width = `${width}px`;
    setCaptionSize(root, width, MIN_CAPTION_PX);
    root.style.setProperty('--min-font', `${minFont}px`);
    for (const part of minFonts) part.set(minFont);
    return root.offsetHeight;
  };
  root.style.setProperty('--picture-share', `${100 * ROW_PICTURE_SHARE}%`);
  return () => {
    const { clientWidth, clientHeight } = document.documentElement;
    // The iframe of a hidden slide has no size.
    if (clientWidth === 0 || clientHeight === 0) return;
    const aspect = clientWidth / clientHeight;
    const arrange = aspect < MAX_COLUMN_ASPECT ? arrangeColumn : arrangeLandscape;
    root.style.removeProperty('--slack');
    const width = arrange(root, layOut, aspect);
    layOut(width);
    enlargeCaption(root, width, width / aspect);
    root.style.setProperty('--slack', `${Math.max(0, width / aspect - root.offsetHeight)}px`);
    const height = root.offsetHeight;
    root.style.setProperty('--layout-width', `${width}px`);
    root.style.setProperty('--layout-height', `${height}px`);
    root.style.scale = String(Math.min(clientWidth / width, clientHeight / height));
  };
}
