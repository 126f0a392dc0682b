import { reveal } from '../frame/reveal-changes.ts';
import { announceChangedButton } from './announce-changed-button.ts';
import {
  type FocusPlace,
  findCreatedAction,
  findNextAction,
  isShown,
  recordPlace,
} from './next-action.ts';
import { passKeysOutOfSight } from './out-of-sight.ts';

/** Presses of a playback control that follow each other within this time are one series. */
const SERIES_PAUSE_MS = 700;
const WATCHED_CHANGES = {
  subtree: true,
  childList: true,
  attributeFilter: ['disabled', 'aria-disabled', 'hidden', 'class'],
};

const isPress = ({ key }: KeyboardEvent): boolean => key === 'Enter' || key === ' ';

/** Focuses a control, and scrolls the lists around it, but never the page. */
function focusInPlace(root: HTMLElement, control: HTMLElement): void {
  control.focus({ preventScroll: true });
  for (let box = control; box !== root; box = box.parentElement!)
    if (/auto|scroll/.test(getComputedStyle(box).overflowY)) reveal(box, control);
}

/**
 * Moves the focus on when the control that has it is removed or disabled: to the next action for a
 * keyboard, and to the figure itself for a pointer, so that its shortcuts keep working.
 */
class FocusKeeper {
  readonly #root: HTMLElement;
  readonly #observer = new MutationObserver(() => this.#check());
  /** Place of the focused control. It is kept while the figure holds the focus for want of an action. */
  #place: FocusPlace | null = null;
  #isKeyboard = true;
  #isPressed = false;
  /** Element that was given the focus, which ignores the rest of a held key or a series. */
  #heir: { readonly element: Element; readonly isAfterSeries: boolean } | null = null;
  #lastPressTime = 0;

  constructor(root: HTMLElement, signal: AbortSignal) {
    this.#root = root;
    const options = { capture: true, signal };
    root.addEventListener('focusin', () => this.#watch(), options);
    // `focusout` would come after the changes that a control makes on `blur`.
    root.addEventListener('blur', (event) => this.#onLeave(event), options);
    // A screen reader clears the focus and scrolls, which can change the figure before a timer runs.
    for (const type of ['scroll', 'selectionchange'])
      addEventListener(type, this.#stopIfLeft, options);
    root.addEventListener('keydown', (event) => this.#onKey(event), options);
    root.addEventListener('click', (event) => this.#onClick(event), options);
    root.addEventListener('pointerdown', () => this.#onPointer(), options);
    signal.addEventListener('abort', () => this.#observer.disconnect());
    this.#watch();
  }

  /** Starts to watch the focused control, or stops if no control of the figure has the focus. */
  #watch(): void {
    const root = this.#root;
    const control = document.activeElement as HTMLElement;
    this.#place = control !== root && root.contains(control) ? recordPlace(root, control) : null;
    this.#isPressed = false;
    if (this.#place) this.#observer.observe(root, WATCHED_CHANGES);
    else this.#observer.disconnect();
  }

  #onLeave({ relatedTarget }: FocusEvent): void {
    // The body has the focus on its way to another control, and a change then must not fetch it back.
    if (relatedTarget) this.#place = null;
    setTimeout(this.#stopIfLeft);
  }

  readonly #stopIfLeft = (): void => {
    if (!this.#root.contains(document.activeElement)) this.#watch();
  };

  #onPointer(): void {
    this.#isKeyboard = false;
    this.#heir = null;
  }

  #onKey(event: KeyboardEvent): void {
    this.#isKeyboard = true;
    this.#isPressed = false;
    const isInSeries = event.timeStamp - this.#lastPressTime < SERIES_PAUSE_MS;
    if (isPress(event)) this.#lastPressTime = event.timeStamp;
    const isRepeated = event.repeat || (isInSeries && this.#heir?.isAfterSeries);
    if (isPress(event) && isRepeated && event.target === this.#heir?.element) {
      event.preventDefault();
      event.stopPropagation();
    } else this.#heir = null;
  }

  #onClick({ detail, target }: MouseEvent): void {
    // A keyboard and a screen reader click without a click count.
    this.#isKeyboard = detail === 0;
    this.#watch();
    this.#isPressed = this.#isKeyboard && Boolean(this.#place?.control.contains(target as Node));
  }

  #isLost({ control, part }: FocusPlace): boolean {
    if (control.matches(':disabled') || !isShown(control)) return true;
    // A stage's action with `aria-disabled` keeps the focus, since a press explains its refusal.
    const isSpent = control.matches('[aria-disabled=true]:not([aria-busy=true])');
    return isSpent && this.#isPressed && part === 'bar';
  }

  #check(): void {
    const [root, place] = [this.#root, this.#place];
    // A figure in an iframe must not take the focus from its host.
    if (!place || !document.hasFocus()) return;
    const { control } = place;
    const focused = document.activeElement;
    if (focused !== control && focused !== root && focused !== document.body) return;
    const isLost = this.#isLost(place);
    const created = !isLost && this.#isPressed ? findCreatedAction(root, place) : undefined;
    if (!isLost && !created) {
      // The control was moved within its list, or is available again.
      if (focused !== control) focusInPlace(root, control);
      return;
    }
    const next = created ?? (this.#isKeyboard ? findNextAction(root, place) : undefined);
    focusInPlace(root, next ?? root);
    if (!this.#isKeyboard) return;
    this.#heir = { element: next ?? root, isAfterSeries: control.matches('.transport *') };
    if (next || place.part === 'other') return;
    // A game has no action while the opponent moves.
    this.#place = place;
    this.#observer.observe(root, WATCHED_CHANGES);
  }
}

/** Keeps the focus on an available and known control of a figure or a game, until `signal` aborts. */
export function keepFocus(root: HTMLElement, signal: AbortSignal): void {
  new FocusKeeper(root, signal);
  announceChangedButton(root, signal);
  passKeysOutOfSight(root, signal);
}
