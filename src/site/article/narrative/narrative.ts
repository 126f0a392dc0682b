import { type FrameChange, onFrameChange, requestFrame } from '#player/figure-events.ts';
import { type Guest, loadGuest } from '../guests.ts';
import { isOpenedByLink, jumpToAnchor } from './anchors.ts';
import { accompaniesText, observeCaption, uncover, unfold, updateDocking } from './docking.ts';
import {
  bringIntoView,
  findCurrentMark,
  isWide,
  listMarks,
  type Mark,
  readRequest,
  type Scene,
  scrollToLine,
  twoColumns,
} from './marks.ts';
import { refitPiece } from './piece-fit.ts';
import { choose, revealAnswer } from './predictions.ts';
import type { WideOpening } from './wide-opening.ts';

/** Time for which a mark has to stay current before later ones are loaded. */
const PRELOAD_DELAY_MS = 100;
/** Number of later marks whose scenarios are loaded ahead. */
const MARKS_AHEAD = 2;

/**
 * Keeps a page's figures at the frames that its text describes. Scrolling stays native, and
 * changes neither the focus nor the URL.
 */
export class Narrative {
  readonly #root: HTMLElement;
  readonly #marks: readonly Mark[];
  readonly #scenes: readonly Scene[];
  /** Mark at the reading line. A press makes another one current, until this one changes. */
  #reached: Mark;
  #current: Mark;
  /** Figures that links have put in the place of others. */
  readonly #guests = new Map<Scene, Guest>();
  #opening: WideOpening | undefined;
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
    const wide = narrative.#scenes.find(isWide);
    if (wide)
      narrative.#opening = await (await import('./wide-opening.ts')).WideOpening.start(wide);
    narrative.#listen(root);
    return narrative;
  }

  #listen(root: HTMLElement): void {
    document.addEventListener('scroll', () => this.#follow(), { passive: true });
    window.addEventListener('hashchange', () => this.#onAnchor());
    root.addEventListener('click', ({ target }) => this.#onClick(target as Element));
    root.addEventListener('focusin', ({ target }) => this.#onFocus(target as Element));
    root.querySelector('.folded-figure')?.addEventListener('toggle', () => this.#onFold());
    onFrameChange((change) => this.#onFrameChange(change));
    if (isOpenedByLink()) this.#onAnchor();
    else this.#follow();
    root.dataset.ready = '';
  }

  /**
   * Handles a press on a sentence that points to a frame, on a choice, on a link to a figure, or on
   * a figure's button with `data-reads-on`, which leads to its first passage.
   */
  press(control: HTMLElement): void {
    // Safari does not focus what is clicked, and an expanded figure returns the focus afterwards.
    control.focus({ preventScroll: true });
    const answer = control.matches('button') ? this.#scrollToAnswer(control) : undefined;
    // The event of an earlier scroll may still be on its way, and must not undo the press.
    this.#follow();
    if (control.dataset.guest) this.#showGuest(control as HTMLAnchorElement);
    else if (answer) this.#show(answer, false);
    else this.#showPointer(control);
  }

  /** Brings the passage that a button leads to into view, and returns its mark. */
  #scrollToAnswer(button: HTMLElement): Mark {
    const readsOn = button.matches('[data-reads-on]');
    const passage = readsOn ? button.closest('.dock')!.querySelector('.passage') : choose(button);
    const mark = this.#marks.find(({ element }) => element === passage)!;
    if (readsOn) scrollToLine(mark);
    else bringIntoView(mark);
    return mark;
  }

  /** In a piece, a pointer may be outside the passages of its figure. */
  #showPointer(pointer: HTMLElement): void {
    const marks = this.#marks.filter(({ scene }) => scene.id === pointer.dataset.points);
    const mark = marks.find(({ element }) => element === pointer.closest('.passage')) ?? marks[0]!;
    const { scene } = mark;
    unfold(scene.dock);
    this.#opening?.joinText();
    const isSeen = isWide(scene)
      ? this.#opening!.isInView
      : twoColumns.matches || (accompaniesText(scene) && scene.dock.contains(pointer));
    this.#show(mark, !isSeen, readRequest(pointer, scene));
  }

  #show(mark: Mark, isExpanded: boolean, request = mark.request): void {
    this.#guests.delete(mark.scene);
    this.#select(mark);
    requestFrame({ ...request, cause: 'press', isExpanded });
  }

  get #isCovered(): boolean {
    return this.#root.querySelector('.figure-mount > .expanded') !== null;
  }

  /** Makes the mark at the reading line current, if it has changed. */
  #follow(): void {
    if (this.#isCovered) return;
    this.#opening?.update();
    const mark = findCurrentMark(this.#marks);
    if (mark === this.#reached) return;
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
    for (const slot of this.#root.querySelectorAll('.figure-slot, .wide-slot'))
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
    refitPiece(this.#current.scene);
  }

  /** Shows a linked figure in the current figure's place, or in one column over the page. */
  async #showGuest(link: HTMLAnchorElement): Promise<void> {
    const guest = await loadGuest(link, () => this.#dismissGuest(link));
    if (!guest) return;
    if (!twoColumns.matches || this.#scenes.some(isWide)) {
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
    this.#opening?.update();
    const scene = jumpToAnchor(this.#scenes);
    this.#follow();
    if (!scene || scene === this.#current.scene) return;
    const start = this.#marks.find((mark) => mark.scene === scene)!;
    this.#select(start);
    this.#request(start);
  }

  /** A section that the reader opens shows its figure, and one that is closed gives the place back. */
  #onFold(): void {
    const start = this.#marks.find(({ element }) => element.closest('.folded-figure'))!;
    if (this.#isCovered) return;
    updateDocking([start.scene]);
    if (!start.element.checkVisibility()) {
      this.#follow();
      this.#select(this.#reached);
    } else if (this.#current.scene !== start.scene) this.#select(start);
  }

  #onResize(): void {
    if (this.#isCovered) return;
    if (!twoColumns.matches) this.#guests.clear();
    updateDocking(this.#scenes);
    this.#opening?.onResize();
    this.#follow();
  }
}
