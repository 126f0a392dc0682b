import { type FrameChange, onFrameChange, requestFrame } from '#player/figure-events.ts';
import { type Guest, loadGuest } from '../guests.ts';
import type { PointingText } from '../mount.ts';
import { isOpenedByLink, jumpToAnchor } from './anchors.ts';
import { accompaniesText, observeCaption, uncover, updateDocking } from './docking.ts';
import {
  bringIntoView,
  findCurrentMark,
  listMarks,
  type Mark,
  type Scene,
  scrollToLine,
  twoColumns,
} from './marks.ts';
import { choose, revealAnswer } from './predictions.ts';

/** Time for which a mark has to stay current before later ones are loaded. */
const PRELOAD_DELAY_MS = 100;
/** Number of later marks whose scenarios are loaded ahead. */
const MARKS_AHEAD = 2;

/**
 * Keeps an article's figures at the frames that its text describes. Scrolling stays native, and
 * changes neither the focus nor the URL.
 */
export class Narrative implements PointingText {
  readonly #root: HTMLElement;
  readonly #marks: readonly Mark[];
  readonly #scenes: readonly Scene[];
  /** Mark at the reading line. A press makes another one current, until this one changes. */
  #reached: Mark;
  #current: Mark;
  /** Figures that links have put in the place of others. */
  readonly #guests = new Map<Scene, Guest>();
  #preloadTimer: ReturnType<typeof setTimeout> | undefined;

  private constructor(root: HTMLElement) {
    this.#root = root;
    this.#marks = listMarks(root);
    this.#scenes = [...new Set(this.#marks.map(({ scene }) => scene))];
    this.#reached = this.#marks[0]!;
    this.#current = this.#reached;
    window.addEventListener('resize', () => this.#onResize());
  }

  /** Docks the figures in a task each, since docking restyles their text, and follows the text. */
  static async start(root: HTMLElement): Promise<Narrative> {
    const narrative = new Narrative(root);
    for (const scene of narrative.#scenes) {
      updateDocking([scene]);
      if (!twoColumns.matches) await new Promise((resume) => setTimeout(resume));
    }
    narrative.#listen(root);
    return narrative;
  }

  #listen(root: HTMLElement): void {
    document.addEventListener('scroll', () => this.#follow(), { passive: true });
    window.addEventListener('hashchange', () => this.#onAnchor());
    root.addEventListener('click', ({ target }) => this.#onClick(target as Element));
    root.addEventListener('focusin', ({ target }) => this.#onFocus(target as Element));
    onFrameChange((change) => this.#onFrameChange(change));
    if (isOpenedByLink()) this.#onAnchor();
    else this.#follow();
    root.dataset.ready = '';
  }

  press(control: HTMLElement): void {
    // Safari does not focus what is clicked, and an expanded figure returns the focus afterwards.
    control.focus({ preventScroll: true });
    if (control.dataset.guest) {
      this.#follow();
      this.#showGuest(control as HTMLAnchorElement);
      return;
    }
    const readsOn = control.matches('[data-reads-on]');
    const isChoice = control.matches('button');
    const passage = readsOn
      ? control.closest('.dock')!.querySelector('.passage')
      : isChoice
        ? choose(control)
        : control.closest('.passage');
    const mark = this.#marks.find(({ element }) => element === passage)!;
    if (readsOn) scrollToLine(mark);
    else if (isChoice) bringIntoView(mark);
    // The event of an earlier scroll may still be on its way, and must not undo the press.
    this.#follow();
    this.#guests.delete(mark.scene);
    this.#select(mark);
    const isExpanded = !isChoice && !accompaniesText(mark.scene);
    requestFrame({ ...mark.request, cause: 'press', isExpanded });
  }

  get #isCovered(): boolean {
    return this.#root.querySelector('.figure-mount > .expanded') !== null;
  }

  /** Makes the mark at the reading line current, if it has changed. */
  #follow(): void {
    const mark = findCurrentMark(this.#marks);
    if (mark === this.#reached || this.#isCovered) return;
    this.#reached = mark;
    for (const [scene, { figure }] of this.#guests)
      if (!figure.follower.hasOwnRun) this.#guests.delete(scene);
    this.#select(mark);
    this.#request(mark);
  }

  /** Moves the mark's figure, and loads what the next marks need if the reader stays. */
  #request(mark: Mark): void {
    requestFrame({ ...mark.request, cause: 'scroll' });
    const next = this.#marks.indexOf(mark) + 1;
    clearTimeout(this.#preloadTimer);
    this.#preloadTimer = setTimeout(() => {
      for (const { request } of this.#marks.slice(next, next + MARKS_AHEAD))
        requestFrame({ ...request, cause: 'preload' });
    }, PRELOAD_DELAY_MS);
  }

  /** Marks a passage, and shows the mark's figure. */
  #select(mark: Mark): void {
    if (this.#current.isPassage) this.#current.element.classList.remove('current', 'left');
    this.#current = mark;
    if (mark.isPassage) mark.element.classList.add('current');
    // An answer that was skipped by a jump appears too.
    for (const passed of this.#marks.slice(0, this.#marks.indexOf(mark) + 1)) {
      if (passed.element.matches('.answer.waiting')) revealAnswer(passed.element);
      if (passed.isPassage) passed.scene.slot.classList.toggle('veiling', false);
    }
    this.#showScene(mark.scene);
    this.#outlinePassage(mark.scene.mount.querySelector('.own-run') !== null);
  }

  #showScene(scene: Scene): void {
    const shown = this.#guests.get(scene)?.slot ?? scene.slot;
    for (const slot of this.#root.querySelectorAll('.figure-slot'))
      slot.classList.toggle('current', slot === shown);
  }

  /** Gives the current passage a dashed outline while the reader does not see its frame. */
  #outlinePassage(isAway: boolean): void {
    const { element, scene, isPassage } = this.#current;
    if (isPassage) element.classList.toggle('left', isAway || this.#guests.has(scene));
  }

  #onFrameChange({ figure, isAway }: FrameChange): void {
    if (figure !== this.#current.scene.id) return;
    this.#outlinePassage(isAway);
    observeCaption(this.#current.scene);
  }

  /** Shows a linked figure in the current figure's place, or in one column over the page. */
  async #showGuest(link: HTMLAnchorElement): Promise<void> {
    const guest = await loadGuest(link, () => this.#dismissGuest(link));
    if (!guest) return;
    if (!twoColumns.matches) {
      guest.figure.fullScreen.fillWindow();
      return;
    }
    this.#guests.set(this.#current.scene, guest);
    this.#showScene(this.#current.scene);
    this.#outlinePassage(true);
  }

  #dismissGuest(link: HTMLElement): void {
    this.#guests.delete(this.#current.scene);
    link.focus({ preventScroll: true });
    this.#select(this.#current);
    this.#request(this.#current);
  }

  /** Focus that enters a hidden figure shows it, and focus that returns to the text ends that. */
  #onFocus(target: Element): void {
    const scene = this.#scenes.find(({ mount }) => mount.contains(target));
    if (scene && scene !== this.#current.scene) {
      for (const { slot } of this.#guests.values()) slot.classList.remove('current');
      for (const { slot } of this.#scenes) slot.classList.toggle('current', slot === scene.slot);
    } else if (scene) {
      this.#guests.delete(scene);
      this.#showScene(scene);
    } else if (!this.#isCovered) this.#showScene(this.#current.scene);
    if (target.matches(':focus-visible')) requestAnimationFrame(() => uncover(target));
  }

  /** A link to a place in the text leaves its figure, even if the page is already at that place. */
  #onClick(target: Element): void {
    const link = target.closest<HTMLElement>('.figure a[href^="#"]');
    if (!link) return;
    link.blur();
    requestAnimationFrame(() => this.#showScene(this.#current.scene));
  }

  #onAnchor(): void {
    const scene = jumpToAnchor(this.#scenes);
    this.#follow();
    if (!scene || scene === this.#current.scene) return;
    const start = this.#marks.find((mark) => mark.scene === scene)!;
    this.#select(start);
    this.#request(start);
  }

  #onResize(): void {
    if (this.#isCovered) return;
    if (!twoColumns.matches) this.#guests.clear();
    updateDocking(this.#scenes);
    this.#follow();
  }
}
