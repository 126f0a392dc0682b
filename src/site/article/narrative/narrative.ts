import { type FrameChange, onFrameChange, requestFrame } from '#player/browser/figure-events.ts';
import { type Guest, loadGuest } from '../guests.ts';
import { nextTask } from '../next-task.ts';
import { isOpenedByLink, jumpToAnchor, unfold } from './anchors.ts';
import { Exploration } from './exploration.ts';
import { FigurePlacement } from './figure-placement.ts';
import { LaterPointers } from './later-pointers.ts';
import { choose, maskAfterQuestions, revealAnswer } from './predictions.ts';
import {
  bringIntoView,
  findCurrentTrigger,
  findTriggerBefore,
  isWide,
  listTriggers,
  measureCover,
  readRequest,
  type Scene,
  scrollToLine,
  type Trigger,
  twoColumns,
} from './triggers.ts';

/**
 * The rules by which a figure follows the text:
 *
 * - Forwards in one scenario, the frames in between play. Backwards, across scenarios and with
 *   reduced motion, the figure jumps. Before its first passage, it shows its opening frame and
 *   question.
 * - Nothing waits for the reader. The answer to a prediction appears after a choice, or when it
 *   becomes the current passage. Until then the text up to the next heading is blank, but a screen
 *   reader gets it after a warning. After Back, Step or Play, the next passage takes over again.
 * - Scrolling never changes the reader's own run. “Follow the text” or a pressed pointer leaves it,
 *   and “Back to your run” restores it. Only a won game, its replay and a stage with `YieldToText`
 *   give way by themselves, since they would otherwise stand beside passages about other results.
 * - Scrolling is native, and changes neither the focus, the URL nor the live region.
 * - If a run or a script is late, the old picture fades under a notice, so that it is not taken for
 *   the passage's.
 */

/** Time for which a trigger has to stay current before later ones are loaded. */
const PRELOAD_DELAY_MS = 100;
/** Number of later triggers whose scenarios are loaded ahead. */
const TRIGGERS_AHEAD = 2;

/**
 * Keeps a page's figures at the frames that its text describes. Scrolling stays native, and
 * changes neither the focus nor the URL.
 */
export class Narrative {
  readonly #root: HTMLElement;
  readonly #triggers: readonly Trigger[];
  readonly #scenes: readonly Scene[];
  /** Trigger at the reading line. A press makes another one current, until this one changes. */
  #reached: Trigger;
  #current: Trigger;
  /** Figures that links have put in the place of others. */
  readonly #guests = new Map<Scene, Guest>();
  readonly #placement: FigurePlacement;
  readonly #laterPointers = new LaterPointers((pointer) =>
    requestFrame({ ...readRequest(pointer, this.#current.scene), cause: 'scroll' }),
  );
  readonly #exploration: Exploration;
  #followRequest = 0;
  #shownScenario = '';
  #preloadTimer: ReturnType<typeof setTimeout> | undefined;

  private constructor(root: HTMLElement) {
    this.#root = root;
    this.#triggers = listTriggers(root);
    this.#scenes = [...new Set(this.#triggers.map(({ scene }) => scene))];
    this.#reached = this.#triggers[0]!;
    this.#current = this.#reached;
    this.#exploration = new Exploration(root, () => this.#follow());
    this.#placement = new FigurePlacement(this.#scenes, () => this.#followSoon());
  }

  static async start(root: HTMLElement): Promise<Narrative> {
    const narrative = new Narrative(root);
    // Measuring the docks and restyling the text get a task each.
    await nextTask();
    await narrative.#placement.start(narrative.#scenes[0]!);
    await nextTask();
    for (const { dock } of narrative.#scenes) maskAfterQuestions(dock);
    narrative.#mutePassages();
    narrative.#listen(root);
    return narrative;
  }

  #listen(root: HTMLElement): void {
    document.addEventListener('scroll', () => this.#follow(), { passive: true });
    window.addEventListener('resize', () => this.#onResize());
    window.addEventListener('hashchange', () => this.#onAnchor());
    root.addEventListener('click', ({ target }) => this.#onClick(target as Element));
    root.addEventListener('click', ({ target }) => this.#onPress(target as Element), true);
    root.addEventListener('focusin', ({ target }) => this.#onFocus(target as Element));
    root.querySelector('.folded-figure')?.addEventListener('toggle', () => this.#onFold());
    for (const fold of root.querySelectorAll('.dock .fold'))
      fold.addEventListener('toggle', () => this.#onTextFold(fold));
    onFrameChange((change) => this.#onFrameChange(change));
    if (isOpenedByLink()) this.#onAnchor();
    else this.#follow();
    root.dataset.ready = '';
  }

  /**
   * Handles a press on a sentence that points to a frame, on a choice, on a link to a figure, or on
   * a figure's button with `data-reads-on`, which leads to the text after that figure.
   */
  press(control: HTMLElement): void {
    // Safari does not focus what is clicked, and an expanded figure returns the focus afterwards.
    control.focus({ preventScroll: true });
    this.#exploration.end();
    const answer = control.matches('button') ? this.#scrollToAnswer(control) : undefined;
    // The event of an earlier scroll may still be on its way, and must not undo the press.
    this.#follow();
    if (control.dataset.guest) this.#showGuest(control as HTMLAnchorElement);
    else if (answer) {
      this.#placement.present(answer.scene, answer.element);
      this.#show(answer, false);
    } else this.#showPointer(control);
  }

  /** Brings the passage that a button leads to into view, and returns its trigger. */
  #scrollToAnswer(button: HTMLElement): Trigger {
    const readsOn = button.matches('[data-reads-on]');
    const passage = readsOn ? button.closest('.dock')!.querySelector('.passage') : choose(button);
    const trigger = this.#triggers.find(({ element }) => element === passage)!;
    // The explanation can start with paragraphs that point to no frame.
    const first = button.closest('.figure-place')?.nextElementSibling as HTMLElement | null;
    if (readsOn) scrollToLine({ ...trigger, element: first ?? trigger.element });
    else bringIntoView(trigger);
    return trigger;
  }

  /** In a piece, a pointer may be outside the passages of its figure. */
  #showPointer(pointer: HTMLElement): void {
    const triggers = this.#triggers.filter(({ scene }) => scene.id === pointer.dataset.points);
    const trigger =
      triggers.find(({ element }) => element === pointer.closest('.passage')) ?? triggers[0]!;
    const { scene } = trigger;
    unfold(scene.dock);
    const isSeen = this.#placement.present(scene, pointer);
    this.#follow();
    this.#show(trigger, !isSeen, readRequest(pointer, scene));
  }

  #show(trigger: Trigger, isExpanded: boolean, request = trigger.request): void {
    this.#guests.delete(trigger.scene);
    this.#select(trigger);
    requestFrame({ ...request, cause: 'press', isExpanded });
  }

  get #isCovered(): boolean {
    return this.#root.querySelector('.figure-mount > .expanded') !== null;
  }

  /** Makes the trigger at the reading line, or at the focus or caret, current if it has changed. */
  #follow(): void {
    if (this.#isCovered) return;
    this.#placement.update();
    const { visited } = this.#exploration;
    if (visited?.closest('.figure-mount')) return;
    const trigger = visited
      ? findTriggerBefore(this.#triggers, visited)
      : findCurrentTrigger(this.#triggers);
    this.#placement.notePlace(trigger);
    if (trigger === this.#reached) {
      this.#laterPointers.skipAbove(measureCover(trigger.scene));
      return;
    }
    this.#reached = trigger;
    for (const [scene, { figure }] of this.#guests)
      if (!figure.player.isOwnRun) this.#guests.delete(scene);
    this.#select(trigger);
    this.#request(trigger);
  }

  /** Follows before the next paint, when a figure's size may have moved the reading line. */
  #followSoon(): void {
    if (twoColumns.matches || !('ready' in this.#root.dataset)) return;
    cancelAnimationFrame(this.#followRequest);
    this.#followRequest = requestAnimationFrame(() => this.#follow());
  }

  /** Moves the trigger's figure, and loads what the next triggers need if the reader stays. */
  #request(trigger: Trigger): void {
    if (trigger.isPassage) this.#laterPointers.start(trigger.element);
    requestFrame({ ...trigger.request, cause: 'scroll' });
    const next = this.#triggers.indexOf(trigger) + 1;
    clearTimeout(this.#preloadTimer);
    this.#preloadTimer = setTimeout(() => {
      for (const { request } of this.#triggers.slice(next, next + TRIGGERS_AHEAD))
        requestFrame({ ...request, cause: 'preload' });
    }, PRELOAD_DELAY_MS);
  }

  /** Highlights a passage, and shows the trigger's figure. */
  #select(trigger: Trigger): void {
    if (this.#current.isPassage) this.#current.element.classList.remove('current', 'left');
    this.#current = trigger;
    this.#laterPointers.stop();
    this.#mutePassages();
    if (trigger.isPassage) trigger.element.classList.add('current');
    // An answer that was skipped by a jump appears too.
    for (const passed of this.#triggers.slice(0, this.#triggers.indexOf(trigger) + 1)) {
      if (passed.element.matches('.answer.waiting')) revealAnswer(passed.element);
      if (passed.isPassage) passed.scene.place.classList.toggle('veiling', false);
    }
    trigger.scene.mount.classList.toggle('awaited', trigger.isPassage);
    trigger.scene.slot.classList.toggle('asking', this.#leadsToQuestion(trigger));
    this.#showCurrent();
    this.#outlinePassage(trigger.scene.mount.querySelector('.own-run') !== null);
  }

  /** Mutes the passages that their figure has not reached. */
  #mutePassages(): void {
    const reached = Math.max(
      this.#triggers.indexOf(this.#reached),
      this.#triggers.indexOf(this.#current),
    );
    for (const [index, { element, scene, isPassage }] of this.#triggers.entries())
      if (isPassage) element.classList.toggle('ahead', index > reached && !isWide(scene));
  }

  /** Tests whether a trigger is a question, or shows the scenario of a question that follows it. */
  #leadsToQuestion(trigger: Trigger): boolean {
    return [trigger, this.#triggers[this.#triggers.indexOf(trigger) + 1]].some(
      (each) =>
        each?.element.matches('.predict') && each.request.scenario === trigger.request.scenario,
    );
  }

  #showCurrent(): void {
    const { scene, picture } = this.#current;
    this.#showSlot(this.#guests.get(scene)?.slot ?? picture ?? scene.slot);
  }

  #showSlot(shown: HTMLElement): void {
    for (const slot of this.#root.querySelectorAll('.figure-slot, .wide-slot, .result-slot'))
      slot.classList.toggle('current', slot === shown);
  }

  /** Gives the current passage a dashed outline while the reader does not see its frame. */
  #outlinePassage(isAway: boolean): void {
    const { element, scene, isPassage } = this.#current;
    if (isPassage) element.classList.toggle('left', isAway || this.#guests.has(scene));
  }

  #onFrameChange({ figure, scenario, index, isAway }: FrameChange): void {
    if (figure !== this.#current.scene.id) return;
    this.#outlinePassage(isAway);
    // A figure that has just started is away until it gets the text's request.
    if (isAway) this.#laterPointers.cancelPause();
    else this.#laterPointers.onFrame(scenario, index);
    if (scenario !== this.#shownScenario) this.#followSoon();
    this.#shownScenario = scenario;
  }

  #onPress(target: Element): void {
    if (target.closest('.figure-mount')) this.#laterPointers.stop();
  }

  /** Shows a linked figure in the current figure's place, or in one column over the page. */
  async #showGuest(link: HTMLAnchorElement): Promise<void> {
    const guest = await loadGuest(link, () => this.#dismissGuest(link));
    if (!twoColumns.matches || this.#scenes.some(isWide)) {
      guest.figure.fullScreen.fillWindow();
      return;
    }
    this.#guests.set(this.#current.scene, guest);
    this.#showCurrent();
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
      // A figure takes the focus itself when a clicked control disappears, perhaps after a scroll.
      if (target.matches('.figure')) return;
      this.#showSlot(scene.slot);
    } else if (scene) {
      this.#guests.delete(scene);
      this.#showSlot(scene.slot);
    } else if (!this.#isCovered) this.#showCurrent();
    if (target.matches(':focus-visible'))
      requestAnimationFrame(() => this.#placement.uncover(target));
  }

  /** A link to a place in the text leaves its figure, even if the page is already at that place. */
  #onClick(target: Element): void {
    const link = target.closest<HTMLAnchorElement>('a[href^="#"]');
    // The browser jumps to the URL's own anchor without an event.
    if (link?.hash === location.hash) requestAnimationFrame(() => this.#onAnchor());
    if (!link?.closest('.figure')) return;
    link.blur();
    requestAnimationFrame(() => this.#showCurrent());
  }

  #onAnchor(): void {
    this.#exploration.end();
    this.#placement.update();
    const scene = jumpToAnchor(this.#scenes, this.#placement);
    this.#follow();
    if (!scene || scene === this.#current.scene) return;
    const start = this.#triggers.find((trigger) => trigger.scene === scene)!;
    this.#select(start);
    this.#request(start);
  }

  /** A section that the reader opens shows its figure, and one that is closed gives the place back. */
  #onFold(): void {
    const start = this.#triggers.find(({ element }) => element.closest('.folded-figure'))!;
    if (this.#isCovered) return;
    this.#placement.onFold(start.scene);
    if (!start.element.checkVisibility()) {
      this.#follow();
      this.#select(this.#reached);
    } else if (this.#current.scene !== start.scene) this.#select(start);
  }

  /** The passages of a fold count only while it is open, so the dock's track ends elsewhere. */
  #onTextFold(fold: Element): void {
    if (this.#isCovered) return;
    this.#placement.onFold(this.#scenes.find(({ dock }) => dock.contains(fold))!);
    const summary = fold.firstElementChild!;
    if (summary.getBoundingClientRect().top >= 0) this.#placement.uncover(summary);
    this.#follow();
  }

  #onResize(): void {
    if (this.#isCovered) return;
    if (!twoColumns.matches) this.#guests.clear();
    this.#follow();
  }
}
