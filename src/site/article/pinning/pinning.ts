import { onFrameChange, requestFrame } from '#player/figure-events.ts';
import { keepFocusUncovered } from './keep-focus-uncovered.ts';
import { PinnedFigure, releaseHeights } from './pinned-figure.ts';
import {
  findSentenceBeingRead,
  findSlotBeingRead,
  getBox,
  getPinnedShare,
  getTextBottom,
  isHeaderScrolledOut,
  isInViewport,
  isWholeInSlot,
  listSlots,
  type Slot,
} from './slots.ts';

/** Viewports that are too low for both figure and text. Only a press pins a figure there. */
const LOW_VIEWPORT = matchMedia('(max-height: 559px)');
/** Clearance between a pinned figure and the pressed sentence. */
const GAP_PX = 8;
/** Factor by which a high picture may exceed its share, and still ends above the reading line. */
const MAX_EXCESS = 1.2;
/** Time for which a sentence has to be the current one before its figure follows. */
const DWELL_MS = 90;

/** Pressed sentence or answer, which decides what is pinned until the reader scrolls on. */
interface Press {
  readonly trigger: HTMLElement;
  readonly slot: Slot;
  /** Whether the figure was whole in its slot, so that it needs no pinning. */
  readonly isInSlot: boolean;
  readonly isAtBottom: boolean;
  /** Height that is free on that side of the trigger. */
  readonly room: number;
  readonly scrollY: number;
}
/** Distance that the page scrolls before a press stops to count. */
const PRESS_SCROLL_PX = 60;

/**
 * Keeps the figure that the text points into on screen, at the frame of the sentence being read.
 * Scrolling stays native: only the figure's position and size are set.
 */
export class Pinning {
  readonly #slots: readonly Slot[];
  readonly #uncoverFocus = keepFocusUncovered();
  #pinned: PinnedFigure | undefined;
  #press: Press | undefined;
  /** Slot whose text is being read, and its last sentence above the reading line. */
  #section: Slot | undefined;
  #sentence: HTMLElement | undefined;
  /** Whether the reader has closed the pinned figure in this section. */
  #isDismissed = false;
  #dwellTimer: ReturnType<typeof setTimeout> | undefined;

  constructor(article: Element) {
    this.#slots = listSlots(article);
    document.addEventListener('scroll', () => this.#onScroll(), { passive: true });
    document.addEventListener('keydown', ({ key }) => key === 'Escape' && this.#dismiss());
    window.addEventListener('resize', () => this.#layOut());
    // Another frame or scenario may have a higher picture or state.
    onFrameChange(({ figure }) => {
      if (figure !== this.#pinned?.slot.figure.id) return;
      this.#pinned.invalidate();
      this.#layOut();
    });
    this.#onScroll();
  }

  /** Shows the figure that a pressed element points to, without scrolling or covering the element. */
  press(id: string, trigger: HTMLElement): void {
    const slot = this.#findSlot(id);
    if (!slot) return;
    const { top, bottom } = getBox(trigger);
    const [above, below] = [top - GAP_PX, window.innerHeight - bottom - GAP_PX];
    const staysAtTop = this.#pinned?.slot === slot && above >= getPinnedShare();
    const isAtBottom = !staysAtTop && below > above;
    const room = LOW_VIEWPORT.matches ? window.innerHeight : isAtBottom ? below : above;
    const { scrollY } = window;
    this.#press = { trigger, slot, isInSlot: isWholeInSlot(slot), isAtBottom, room, scrollY };
    this.#isDismissed = false;
    clearTimeout(this.#dwellTimer);
    this.#layOut();
  }

  #findSlot(id: string | undefined): Slot | undefined {
    return this.#slots.find(({ figure }) => figure.id === id);
  }

  /** Only scrolling selects a sentence. A figure that changes its height must not select another. */
  #onScroll(): void {
    if (this.#press && Math.abs(window.scrollY - this.#press.scrollY) > PRESS_SCROLL_PX)
      this.#press = undefined;
    const section = findSlotBeingRead(this.#slots);
    const sentence = section && findSentenceBeingRead(section);
    if (section !== this.#section) this.#isDismissed = false;
    this.#section = section;
    if (sentence !== this.#sentence && !this.#press) {
      this.#sentence = sentence;
      clearTimeout(this.#dwellTimer);
      if (sentence) this.#dwellTimer = setTimeout(() => this.#follow(sentence), DWELL_MS);
    }
    this.#layOut();
  }

  #follow(sentence: HTMLElement): void {
    const { points: figure, frame, scenario } = sentence.dataset;
    if (this.#isDismissed || LOW_VIEWPORT.matches || isBelowOpenPrediction(sentence)) return;
    requestFrame({ figure: figure!, frame: frame!, scenario, isFromScroll: true });
  }

  /** Chooses the slot whose figure is pinned. */
  #choose(): Slot | undefined {
    if (this.#press) return this.#press.isInSlot ? undefined : this.#press.slot;
    const section = this.#section;
    if (!section || this.#isDismissed || LOW_VIEWPORT.matches || getTextBottom(section) <= 0)
      return undefined;
    const target = this.#findSlot(this.#sentence?.dataset.points) ?? section;
    return target !== section || isHeaderScrolledOut(section) ? target : undefined;
  }

  #layOut(): void {
    const slot = this.#choose();
    if (slot !== this.#pinned?.slot) {
      this.#pinned?.remove();
      this.#pinned = slot && new PinnedFigure(slot, () => this.#dismiss());
      if (slot) startFigure(slot);
    }
    if (this.#pinned) this.#place(this.#pinned);
    if (!this.#isDismissed) releaseHeights(this.#slots);
    const padding = this.#pinned ? `${getPinnedShare() + 3 * GAP_PX}px` : '';
    document.documentElement.style.scrollPaddingTop = padding;
    this.#uncoverFocus();
  }

  #place(pinned: PinnedFigure): void {
    const share = LOW_VIEWPORT.matches ? window.innerHeight : getPinnedShare();
    const limit = Math.min(this.#press?.room ?? Number.POSITIVE_INFINITY, MAX_EXCESS * share);
    const room = { preferred: Math.min(share, limit), limit };
    const { element, figure } = pinned.slot;
    // The figure covers what is still visible of its empty slot.
    const slotEnd =
      getBox(element).bottom - Number.parseFloat(getComputedStyle(figure).marginBottom);
    const isOverSlot = pinned.slot === this.#section && !this.#press?.isAtBottom;
    const height = pinned.fit(room, isOverSlot ? Math.max(0, slotEnd) : 0);
    if (this.#press) pinned.moveTo(this.#press.isAtBottom ? window.innerHeight - height : 0);
    // The figure scrolls out with the last paragraph that points into it.
    else pinned.moveTo(Math.min(0, getTextBottom(this.#section!) - height));
  }

  #dismiss(): void {
    if (!this.#pinned) return;
    const hasFocus = this.#pinned.slot.element.contains(document.activeElement);
    const sentence = this.#press?.trigger ?? this.#sentence ?? this.#section?.sentences[0];
    this.#press = undefined;
    this.#isDismissed = true;
    this.#layOut();
    if (hasFocus) sentence?.focus({ preventScroll: true });
  }
}

/** Hydrates a figure that was scrolled past too quickly for its observer. */
function startFigure({ figure }: Slot): void {
  if (!figure.dataset.ready) requestFrame({ figure: figure.id, isFromScroll: true });
}

/** Tests whether following a sentence would give away the answer to a prediction in view. */
function isBelowOpenPrediction(sentence: HTMLElement): boolean {
  const open = `[data-predict][data-figure="${sentence.dataset.points}"]:not(:has([open]))`;
  return [...document.querySelectorAll(open)].some(
    (box) => isInViewport(box) && getBox(box).bottom <= getBox(sentence).top,
  );
}
