import type { FigureState } from '#player/frame/figure-state.svelte.ts';
import { LEAST_TEXT_PX } from '#player/layout/dock-fit.ts';
import { startOnce } from '../running-figures.ts';
import { getReadingLine, isWide, type Scene, twoColumns } from './triggers.ts';
import { getWindowHeight } from './window-height.ts';

/** Height of text that shows before the figure moves beside it. */
const TEXT_HEIGHT_PX = 160;
/** Share of the wide figure that scrolls out of the window before it moves beside the text. */
const SCROLLED_SHARE = 0.3;
/** Share of the window down to which a figure that the reader operates keeps all its controls. */
const OPERATED_SHARE = 0.4;
/** Distance that the page scrolls back before the figure is wide again. */
const SCROLL_BACK_PX = 40;

/**
 * The first figure of a piece. It is wide and has all controls until the reader scrolls on, and is
 * then an article's figure. Its place keeps its height, so that the text does not move.
 */
export class WideOpening {
  readonly #scene: Scene;
  readonly #figure: FigureState;
  readonly #place: HTMLElement;
  readonly #updateDock: () => void;
  /** Scroll position from which on the figure accompanies the text. */
  #joinedAt = Number.POSITIVE_INFINITY;
  #fitsWindow = true;

  private constructor(scene: Scene, figure: FigureState, updateDock: () => void) {
    this.#scene = scene;
    this.#figure = figure;
    this.#place = scene.place;
    this.#updateDock = updateDock;
  }

  static async start(scene: Scene, updateDock: () => void): Promise<WideOpening> {
    return new WideOpening(scene, await startOnce(scene.mount), updateDock);
  }

  /** Whether the page has not been scrolled past the top of the wide figure. */
  get isInView(): boolean {
    return this.#place.getBoundingClientRect().top >= 0;
  }

  /** Gives the figure the form that suits the scroll position. */
  update(): void {
    if (this.#isPassed) {
      this.#joinedAt = Math.min(this.#joinedAt, window.scrollY);
      if (!this.#isInUse) this.joinText();
    } else if (this.isInView || window.scrollY < this.#joinedAt - SCROLL_BACK_PX) this.#widen();
  }

  /** Moves the figure beside or above the text, unless the window is too low for that. */
  joinText(): void {
    if (!isWide(this.#scene) || !this.#fitsWindow || this.isInView) return;
    this.#place.style.height = `${this.#place.getBoundingClientRect().height}px`;
    this.#joinedAt = window.scrollY;
    this.#scene.slot.classList.replace('wide-slot', 'figure-slot');
    this.#figure.setFollowsText(true);
    this.#updateDock();
    this.#fitsWindow = twoColumns.matches || this.#scene.cover > 0;
    if (!this.#fitsWindow) this.#widen();
  }

  /** Lets the next update measure again, in a window of another size. */
  reset(): void {
    this.#widen();
    this.#fitsWindow = true;
  }

  get #isPassed(): boolean {
    const { top, bottom, height } = this.#place.getBoundingClientRect();
    if (twoColumns.matches)
      return top < -SCROLLED_SHARE * height && bottom <= window.innerHeight - TEXT_HEIGHT_PX;
    // The dock's height is not known yet. Even the highest must not cover the start of the text.
    return top < 0 && bottom <= getReadingLine(getWindowHeight() - LEAST_TEXT_PX);
  }

  /**
   * Controls must not vanish while the reader uses them: an open panel or menu, the one with the
   * keyboard's focus, and in one column those below the bar, to which the reader has to scroll.
   */
  get #isInUse(): boolean {
    const { root, drawer, player } = this.#figure;
    const isOperated = !twoColumns.matches && root.contains(document.activeElement);
    if (isOperated && root.getBoundingClientRect().bottom > OPERATED_SHARE * window.innerHeight)
      return true;
    const isOpen = drawer !== null || player.mode === 'branching';
    const used = isOpen ? root : root.querySelector(':focus-visible');
    return used !== null && used.getBoundingClientRect().bottom > 0;
  }

  #widen(): void {
    if (isWide(this.#scene)) return;
    this.#scene.slot.classList.replace('figure-slot', 'wide-slot');
    this.#updateDock();
    this.#figure.setFollowsText(false);
    this.#place.style.removeProperty('height');
  }
}
