import type { FigureState } from '#player/frame/figure-state.svelte.ts';
import { startOnce } from '../running-figures.ts';
import { accompaniesText, updateDocking } from './docking.ts';
import { isWide, type Scene, twoColumns } from './marks.ts';

/** Height of text that shows before the figure joins it. A docked figure leaves at least as much. */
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
  /** Scroll position from which on the figure accompanies the text. */
  #joinedAt = Number.POSITIVE_INFINITY;
  #fitsWindow = true;
  #windowWidth = window.innerWidth;

  private constructor(scene: Scene, figure: FigureState) {
    this.#scene = scene;
    this.#figure = figure;
    this.#place = scene.slot.parentElement!;
  }

  static async start(scene: Scene): Promise<WideOpening> {
    return new WideOpening(scene, await startOnce(scene.mount));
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
    updateDocking([this.#scene]);
    this.#fitsWindow = accompaniesText(this.#scene);
    if (!this.#fitsWindow) this.#widen();
  }

  /** Lets the next update measure again. A phone's toolbar changes only the window's height. */
  onResize(): void {
    if (window.innerWidth !== this.#windowWidth || !accompaniesText(this.#scene)) this.#widen();
    this.#windowWidth = window.innerWidth;
    this.#fitsWindow = true;
  }

  get #isPassed(): boolean {
    const { top, bottom, height } = this.#place.getBoundingClientRect();
    const scrolledOut = twoColumns.matches ? SCROLLED_SHARE * height : 0;
    return top < -scrolledOut && bottom <= window.innerHeight - TEXT_HEIGHT_PX;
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
    this.#scene.dock.removeAttribute('data-docked');
    this.#figure.setFollowsText(false);
    this.#place.style.removeProperty('height');
  }
}
