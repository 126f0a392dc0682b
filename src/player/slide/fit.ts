import { TALK_FRAME_NAME } from '../talk/talk.ts';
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
/** A talk's sentence takes more of a slide than a title, so 18 pt would crowd its figure. */
const MIN_TEXT_PT = { slide: 18, talk: 16 } as const;
/** Layout width from which text of 18 pt, 18 px and more, would outgrow the shapes around it. */
const WIDE_LAYOUT_PX = 960;
/** Forms of a figure's state: its panel, a line of facts, or a line that it shares with the legend. */
const STATE_FORMS = ['panel', 'line', 'shared-line'] as const;
type StateForm = (typeof STATE_FORMS)[number];
/** Layout width up to which a slide makes room for each form. */
const MAX_STATE_LAYOUT_PX = { panel: 800, line: 880, 'shared-line': WIDE_LAYOUT_PX } as const;
/** Minimum font size of a wide layout, which only a low frame needs. */
const WIDE_MIN_FONT_PX = 13;
const MIN_CAPTION_PX = 15;
const MAX_CAPTION_PX = 20;

function getMinFont(width: number): number {
  const points = MIN_TEXT_PT[window.name === TALK_FRAME_NAME ? 'talk' : 'slide'];
  return width < WIDE_LAYOUT_PX ? (width * points) / SLIDE_WIDTH_PT : WIDE_MIN_FONT_PX;
}

/** Returns the narrowest layout width, which a figure may raise by `--min-slide-width`. */
function getMinWidth(root: HTMLElement, aspect: number): number {
  if (aspect < 1) return MIN_WIDTH_PX.portrait;
  const ownWidth = getComputedStyle(root).getPropertyValue('--min-slide-width');
  return Number.parseFloat(ownWidth) || MIN_WIDTH_PX.landscape;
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

/** Applies the most complete form of the state that fits at 18 pt, and returns the layout width. */
function findWidthAndState(root: HTMLElement, layOut: LayOut, aspect: number): number {
  const minWidth = getMinWidth(root, aspect);
  for (const form of listStateForms(root)) {
    root.dataset.state = form;
    // A portrait layout must stay narrow, or its text would shrink.
    const maxWidth = aspect < 1 ? minWidth + 1 : MAX_STATE_LAYOUT_PX[form];
    const width = findLegibleWidth(layOut, minWidth, maxWidth, aspect);
    if (width !== null) return width;
  }
  delete root.dataset.state;
  return (
    findLegibleWidth(layOut, minWidth, WIDE_LAYOUT_PX, aspect) ??
    findWidth(layOut, minWidth, aspect)
  );
}

/** Sets the size on the caption itself, since on the figure it would restyle the whole picture. */
function setCaptionSize(root: HTMLElement, width: number, size: number): void {
  const caption = root.querySelector<HTMLElement>(':scope > .caption')!;
  caption.style.setProperty('--caption-size', `${Math.max(size, getMinFont(width))}px`);
}

/** Applies the largest caption size at which the figure is at most `maxHeight` high. */
function enlargeCaption(root: HTMLElement, width: number, maxHeight: number): void {
  for (let size = MAX_CAPTION_PX; size >= MIN_CAPTION_PX; size -= 1) {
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
    const minFont = getMinFont(width);
    root.style.width = `${width}px`;
    root.toggleAttribute('data-enlarged', width < WIDE_LAYOUT_PX);
    setCaptionSize(root, width, MIN_CAPTION_PX);
    root.style.setProperty('--min-font', `${minFont}px`);
    for (const part of minFonts) part.set(minFont);
    return root.offsetHeight;
  };
  return () => {
    const { clientWidth, clientHeight } = document.documentElement;
    // The iframe of a hidden slide has no size.
    if (clientWidth === 0 || clientHeight === 0) return;
    const aspect = clientWidth / clientHeight;
    const width = findWidthAndState(root, layOut, aspect);
    layOut(width);
    enlargeCaption(root, width, width / aspect);
    const height = root.offsetHeight;
    root.style.setProperty('--layout-width', `${width}px`);
    root.style.setProperty('--layout-height', `${height}px`);
    root.style.scale = String(Math.min(clientWidth / width, clientHeight / height));
  };
}
