import { onFrameChange, requestFrame } from '#player/figure-events.ts';
import {
  fitPinnedFigure,
  getBox,
  getParagraph,
  getTextBottom,
  isHeaderScrolledOut,
  isInViewport,
  isVisibleInSlot,
  mayStayPinned,
  measure,
  needsPinning,
  type Slot,
} from './figure-slot.ts';
import { readerPresent } from './reader-presence.ts';
import type { MountData } from './start-figure.ts';

/**
 * Pins a figure beside the text that refers to it. Once its header has scrolled out, picture,
 * caption and controls stay at the top of the viewport (class `folded`). Scrolling stays native:
 * only the figure's position and height are set here.
 */

/** Viewports that are too short for both figure and text. Nothing is pinned there. */
const SHORT_VIEWPORT = matchMedia('(max-height: 559px)');
/** Fraction of the viewport's height that is below any pinned figure. */
const UNCOVERED_FRACTION = 0.75;
/** Clearance between a pinned figure and content that must stay visible. */
const GAP_PX = 8;
/** Position of the reading line, as a fraction of the uncovered height. */
const READING_LINE = 0.4;
/** Time a sentence has to stay at the reading line before its figure follows. */
const DWELL_MS = 90;
/** Time after a focus change within which scrolling, pinning and hydration settle. */
const SETTLE_MS = 500;

const slots: Slot[] = [];
const backButton = document.createElement('button');
let pinned: Slot | undefined;
/** Vertical range of the viewport that no figure covers, in CSS pixels. */
let uncovered = { top: 0, bottom: 0 };
/** Pin caused by a press, at the top or bottom of the viewport. */
let manualPin:
  | {
      readonly trigger: HTMLElement;
      readonly slot: Slot;
      readonly isAtBottom: boolean;
      maxHeight: number;
    }
  | undefined;
let pressed: HTMLElement | undefined;
/** Slot whose pinned figure the reader has dismissed. */
let dismissed: Slot | undefined;
/**
 * Figure that the reader operates directly, which scrolling does not move until it leaves the view.
 */
let operated: { readonly slot: Slot; wasVisible: boolean } | undefined;
/** Last sentence above the reading line. */
let currentSentence: HTMLElement | undefined;
/** Last sentence that set a frame by scrolling. */
let followedSentence: HTMLElement | undefined;
/** Sentence, read or pressed, whose figure is pinned. */
let activeSentence: HTMLElement | undefined;
let timer: ReturnType<typeof setTimeout> | undefined;
/** Sentence to return to after a jump to its figure in a short viewport. */
let returnTarget: HTMLElement | undefined;
/** Time until which the focused element is kept uncovered. */
let settleDeadline = 0;
/** Slots whose figure may have changed its height since it was pinned. */
const staleSlots = new Set<Slot>();
/** ID of the current scenario, by figure ID. */
const scenarioIds = new Map<string, string>();

const findSlot = (id: string | undefined) => slots.find(({ figure }) => figure.id === id);
/** Finds the last slot before a sentence. */
const findPrecedingSlot = (sentence: HTMLElement | undefined) =>
  sentence &&
  slots.findLast(
    ({ element }) => element.compareDocumentPosition(sentence) & Node.DOCUMENT_POSITION_FOLLOWING,
  );
/** Gives a slot the height that its figure has when it is not pinned. */
function reserveHeight(slot: Slot): void {
  const { classList, style } = slot.element;
  classList.remove('folded', 'held');
  style.setProperty('--place', `${getBox(slot.element).height}px`);
  classList.add('folded', 'held');
  staleSlots.delete(slot);
}

/** Repeats `reserveHeight`, and compensates the scroll position so that the text stays put. */
function updateReservedHeight(slot: Slot): void {
  const text = slot.element.nextElementSibling!;
  const before = getBox(text).top;
  reserveHeight(slot);
  const moved = getBox(text).top - before;
  if (moved) window.scrollBy(0, moved);
}

/** Hydrates a figure by requesting its current frame. */
function ensureHydrated({ figure }: Slot): void {
  if (figure.dataset.ready) return;
  requestFrame({ figure: figure.id, frame: figure.dataset.frame!, isFromScroll: true });
}

function setPinned(slot: Slot | undefined): void {
  if (slot === pinned) return;
  const before = pinned;
  pinned = slot;
  before?.element.classList.remove('folded');
  if (before) measure(before);
  if (!slot) {
    backButton.remove();
    return;
  }
  const { element, figure } = slot;
  reserveHeight(slot);
  element.append(backButton);
  setTimeout(() => slot === pinned && ensureHydrated(slot), DWELL_MS);
  const focused = document.activeElement;
  // If pinning hides the focused control, the figure takes the focus.
  if (focused && figure.contains(focused) && !focused.checkVisibility()) {
    figure.focus({ preventScroll: true });
  }
}

/** Sizes and positions the pinned figure, which scrolls out with the last paragraph about it. */
function layOutPinned({ element, figure }: Slot, activeSlot: Slot | undefined): void {
  const set = (name: string, px: number) => element.style.setProperty(name, `${px}px`);
  if (manualPin)
    manualPin.maxHeight = Math.max(
      manualPin.maxHeight,
      getAvailableHeight(manualPin.trigger, manualPin.isAtBottom),
    );
  const remainingHeight = activeSlot
    ? Math.max(0, getBox(activeSlot.element).bottom - activeSlot.margin)
    : 0;
  set('--room', remainingHeight);
  const maxHeight = manualPin?.maxHeight ?? window.innerHeight;
  set('--most', maxHeight);
  element.classList.toggle('low', manualPin?.isAtBottom ?? false);
  fitPinnedFigure(pinned!, remainingHeight, maxHeight);
  const { height } = getBox(figure);
  const exitOffset =
    activeSlot && (!manualPin || findPrecedingSlot(manualPin.trigger) === activeSlot)
      ? getTextBottom(activeSlot) - height
      : 0;
  const top = manualPin?.isAtBottom ? window.innerHeight - height : Math.min(0, exitOffset);
  set('--top', top);
  set('--end', top + height);
  uncovered = manualPin?.isAtBottom
    ? { top: 0, bottom: top }
    : { top: top + height, bottom: window.innerHeight };
}

/** Returns the height available to a figure without covering the pressed element. */
function getAvailableHeight(pressed: Element, isAtBottom: boolean): number {
  const { top, bottom } = getBox(pressed);
  return (isAtBottom ? window.innerHeight - bottom : top) - GAP_PX;
}

/** Returns a sentence's vertical position, offset so that of two in a line the left comes first. */
function getReadingPosition(sentence: HTMLElement): number {
  const first = sentence.getClientRects()[0]!;
  const column = getBox(getParagraph(sentence));
  return first.top + (first.height * (first.left - column.left)) / column.width;
}

function trackReadingLine(): void {
  const line = uncovered.top + READING_LINE * (uncovered.bottom - uncovered.top);
  const candidate = slots
    .flatMap(({ sentences }) => sentences)
    .findLast((sentence) => sentence.checkVisibility() && getReadingPosition(sentence) <= line);
  if (candidate !== currentSentence) clearTimeout(timer);
  else if (candidate === followedSentence || timer) return;
  currentSentence = candidate;
  timer = setTimeout(followSentence, DWELL_MS);
}

/** Tests whether following a sentence would answer an open question, or interrupt a story. */
function isAwaitingReader({ figure }: Slot, sentence: Element): boolean {
  if (figure.matches('.inviting, .mid-story')) return true;
  const predictions = document.querySelectorAll(
    `[data-predict][data-figure="${figure.id}"]:not(:has([open]))`,
  );
  return [...predictions].some(
    (box) => isInViewport(box) && getBox(box).bottom <= getBox(sentence).top,
  );
}

/** Moves a figure to the frame of the sentence at the reading line. */
function followSentence(): void {
  timer = undefined;
  const slot = findPrecedingSlot(currentSentence);
  if (!currentSentence || !slot || slot === dismissed || operated || SHORT_VIEWPORT.matches) return;
  // A press has priority while its element is visible.
  if (pressed && getBox(pressed).bottom > uncovered.top && getBox(pressed).top < uncovered.bottom)
    return;
  const { points, frame, scenario } = currentSentence.dataset;
  const isInSlot = isVisibleInSlot(slot) && slot.figure.id === points;
  const isActive = slot === findActiveSlot();
  const target = findSlot(points);
  if (!target || isAwaitingReader(target, currentSentence)) {
    followedSentence = currentSentence;
    return;
  }
  // Another scenario may change the height of an open panel, which would move the text.
  const keepsHeight =
    scenarioIds.get(points!) === scenario ||
    !slot.figure.querySelector('.panel')?.checkVisibility();
  if (!isActive && !(isInSlot && keepsHeight)) return;
  followedSentence = currentSentence;
  activeSentence = currentSentence;
  manualPin = undefined;
  requestFrame({ figure: points!, frame: frame!, scenario, isFromScroll: true });
  update();
}

/** Returns the position in the viewport at which the text below an unpinned figure begins. */
function getTextTop(): number {
  const last = slots.findLast(
    ({ element }) => getBox(element).top < READING_LINE * window.innerHeight,
  );
  const end = last ? getBox(last.element).bottom - last.margin : 0;
  return Math.min(Math.max(0, end), window.innerHeight);
}

/** Finds the slot whose header has scrolled out and whose text is being read. */
function findActiveSlot(): Slot | undefined {
  const last = SHORT_VIEWPORT.matches ? undefined : slots.findLast(isHeaderScrolledOut);
  return last && needsPinning(last) ? last : undefined;
}

function update(): void {
  if (
    manualPin &&
    (isVisibleInSlot(manualPin.slot) || !isInViewport(manualPin.trigger) || SHORT_VIEWPORT.matches)
  )
    manualPin = undefined;
  const activeSlot = findActiveSlot();
  if (activeSlot !== dismissed) dismissed = undefined;
  const target =
    findPrecedingSlot(activeSentence) === activeSlot
      ? findSlot(activeSentence?.dataset.points)
      : activeSlot;
  setPinned(
    manualPin?.slot ?? (!dismissed && target && mayStayPinned(target) ? target : undefined),
  );
  if (pinned) layOutPinned(pinned, activeSlot);
  else uncovered = { top: getTextTop(), bottom: window.innerHeight };
  for (const slot of slots) if (slot !== pinned) slot.element.classList.remove('held');
  if (pinned && staleSlots.has(pinned)) updateReservedHeight(pinned);
  if (operated && operated.slot !== pinned) {
    if (isInViewport(operated.slot.element)) operated.wasVisible = true;
    else if (operated.wasVisible) operated = undefined;
  }
  document.documentElement.style.scrollPaddingTop = pinned ? `${uncovered.top + 3 * GAP_PX}px` : '';
  trackReadingLine();
  if (performance.now() < settleDeadline) uncover(document.activeElement!);
}

/** Pins the figure that a pressed element points to, without scrolling. */
export function pinFigure(id: string, trigger: HTMLElement): void {
  const slot = findSlot(id);
  if (!slot) return;
  if (SHORT_VIEWPORT.matches) {
    jumpToFigure(slot, trigger);
    return;
  }
  const { top, bottom } = getBox(trigger);
  const isAtBottom = window.innerHeight - bottom > top;
  manualPin = { trigger, slot, isAtBottom, maxHeight: 0 };
  activeSentence = trigger;
  pressed = trigger;
  update();
}

/** Scrolls to a figure and offers a return, for short viewports. */
function jumpToFigure(slot: Slot, trigger: HTMLElement): void {
  slot.element.append(backButton);
  returnTarget = trigger;
  slot.figure.scrollIntoView({ block: 'start' });
}

/** Unpins the figure, or returns to the sentence after `jumpToFigure`. */
function returnToText(): void {
  const inside = document.activeElement?.closest('.figure-mount');
  const sentence = returnTarget ?? manualPin?.trigger ?? followedSentence;
  returnTarget?.scrollIntoView({ block: 'center' });
  returnTarget = undefined;
  backButton.remove();
  manualPin = undefined;
  dismissed = findActiveSlot();
  // Unpinning may change the slot's height; the scroll position compensates for it.
  const before = sentence && getBox(sentence).top;
  update();
  if (sentence) window.scrollBy(0, getBox(sentence).top - before!);
  if (inside) sentence?.focus({ preventScroll: true });
}

/**
 * Scrolls a focused element to the lower part of the viewport, which no figure covers even after
 * pinning. The browser would centre it.
 */
function uncover(target: Element): void {
  const { top, bottom } = getBox(target);
  const hidden = top < uncovered.top || bottom > uncovered.bottom;
  if (!hidden || SHORT_VIEWPORT.matches || pinned?.figure.contains(target)) return;
  if (!target.matches('.article :focus-visible')) return;
  const low = bottom - window.innerHeight + GAP_PX;
  const inFigure = target.closest('.figure-mount');
  const distance = inFigure
    ? Math.min(low, top - 3 * GAP_PX)
    : top - UNCOVERED_FRACTION * window.innerHeight;
  window.scrollBy(0, distance);
}

function initialize(article: Element): void {
  for (const element of article.querySelectorAll<HTMLElement>('.figure-mount, [data-points]')) {
    const figure = element.querySelector<HTMLElement>('section.figure');
    if (figure) {
      slots.push({ element, figure, sentences: [], headerHeight: 0, margin: 0 });
      scenarioIds.set(figure.id, (JSON.parse(element.dataset.mount!) as MountData).scenario);
    } else if (!element.matches('button')) slots.at(-1)?.sentences.push(element);
  }
  backButton.type = 'button';
  backButton.className = 'away';
  backButton.textContent = 'Back to the text';
  backButton.addEventListener('click', returnToText);
  const linked = findSlot(new URLSearchParams(location.search).get('figure') ?? undefined);
  if (linked) operated = { slot: linked, wasVisible: false };
  onFrameChange(({ figure, scenario }) => {
    scenarioIds.set(figure, scenario);
    const slot = findSlot(figure);
    if (!slot) return;
    staleSlots.add(slot);
    // Another scenario's picture may be higher.
    if (slot === pinned) requestAnimationFrame(update);
  });
  const touch = ({ target }: Event) => {
    const slot = findSlot((target as Element).closest('section.figure')?.id);
    const isStoryButton = (target as Element).closest(':is(.inviting, .mid-story) > footer .main');
    if (slot && !isStoryButton) operated = { slot, wasVisible: false };
  };
  document.addEventListener('pointerdown', touch);
  // Figures stop the propagation of their keys, so this listens in the capture phase.
  document.addEventListener('keydown', (event) => event.key !== 'Tab' && touch(event), true);
  document.addEventListener('keydown', ({ key }) => key === 'Escape' && pinned && returnToText());
  // A text field is `:focus-visible` after a click too, but is then in view already.
  let clicked: EventTarget | null = null;
  document.addEventListener('mousedown', ({ target }) => {
    clicked = target;
    setTimeout(() => (clicked = null));
  });
  document.addEventListener('focusin', ({ target }) => {
    if (target === clicked) return;
    settleDeadline = performance.now() + SETTLE_MS;
    uncover(target as Element);
  });
  document.addEventListener('scroll', update, { passive: true });
  const observer = new ResizeObserver(() => {
    for (const slot of slots) measure(slot);
    update();
  });
  observer.observe(article);
  observer.observe(document.documentElement);
}

const article = document.querySelector('.article');
if (article) readerPresent.then(() => initialize(article));
