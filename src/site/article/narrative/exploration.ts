/**
 * A screen reader moves the focus or caret to a control, and then scrolls that control to the top.
 * A sticky figure cannot move, so the text scrolls instead, and would change the figure.
 */

/** Time after a move of the focus or caret within which a scroll is taken to belong to that move. */
const MOVE_SCROLL_MS = 1000;
/** Time after an input within which a move is taken to be its effect, as of a click. */
const INPUT_EFFECT_MS = 700;
const POINTER_INPUTS = ['wheel', 'touchmove', 'pointerdown', 'pointerup'] as const;
const SCROLL_KEY = /^(ArrowUp|ArrowDown|PageUp|PageDown|Home|End|F3|[ /'])$/;

/** Tests whether a key can scroll the page or search it. A screen reader keeps its own keys. */
function mayScroll({ key, ctrlKey, metaKey, target }: KeyboardEvent): boolean {
  if (key === ' ' && (target as Element).matches('button, summary')) return false;
  return SCROLL_KEY.test(key) || ((ctrlKey || metaKey) && key.length === 1);
}

/**
 * Tracks whether the reader is moving through a figure, so that the text must leave it as it is.
 * Any scroll that does not directly follow such a move counts as ordinary reading.
 */
export class Exploration {
  isActive = false;
  #movedAt = Number.NEGATIVE_INFINITY;
  #inputAt = Number.NEGATIVE_INFINITY;

  /** `onleave` is called when the focus or caret returns to the text. */
  constructor(onleave: () => void) {
    const options = { capture: true, passive: true };
    const end = (): void => {
      this.isActive = false;
    };
    const onInput = (): void => {
      this.#inputAt = performance.now();
      end();
    };
    const onMove = (node: Node | null | undefined): void => {
      const element = node instanceof Element ? node : node?.parentElement;
      // The browser's search field takes the focus from the page, and may select text in a figure.
      if (!element || !document.hasFocus()) return;
      if (element.closest('.figure-mount')) this.#onMoveInFigure();
      else if (this.isActive) {
        end();
        onleave();
      }
    };
    for (const type of POINTER_INPUTS) addEventListener(type, onInput, options);
    addEventListener('keydown', (event) => mayScroll(event) && onInput(), options);
    for (const type of ['blur', 'popstate']) addEventListener(type, end);
    addEventListener(
      'focusin',
      ({ target }) => {
        // The figure itself gets the focus when a clicked control disappears.
        if (target instanceof Element && !target.matches('.figure')) onMove(target);
      },
      options,
    );
    document.addEventListener('selectionchange', () => onMove(getSelection()?.focusNode));
    document.addEventListener('scroll', () => {
      if (performance.now() - this.#movedAt > MOVE_SCROLL_MS) end();
    });
  }

  #onMoveInFigure(): void {
    const now = performance.now();
    if (now - this.#inputAt < INPUT_EFFECT_MS) return;
    [this.isActive, this.#movedAt] = [true, now];
  }
}
