/**
 * A screen reader moves the focus or caret to an element, and then scrolls that element to the top.
 * The reading line is then at a later passage. A sticky figure cannot even move, so only the text scrolls.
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
 * Tracks the element to which the focus or caret has moved, which then counts instead of the reading
 * line. Any scroll that does not directly follow such a move counts as ordinary reading.
 */
export class Exploration {
  /** Element of a figure or of the text; `undefined` during ordinary reading. */
  visited: Element | undefined;
  #movedAt = Number.NEGATIVE_INFINITY;
  #inputAt = Number.NEGATIVE_INFINITY;

  /** `onmove` is called when the focus or caret has visited another element, or has left `root`. */
  constructor(root: Element, onmove: () => void) {
    const options = { capture: true, passive: true };
    const onInput = (): void => {
      this.#inputAt = performance.now();
      this.end();
    };
    const onMove = (node: Node | null | undefined): void => {
      const element = node instanceof Element ? node : node?.parentElement;
      // The browser's search field takes the focus from the page, and may select text in a figure.
      if (!element || !document.hasFocus()) return;
      const now = performance.now();
      if (now - this.#inputAt < INPUT_EFFECT_MS) return;
      // The contents stay in the window, so their place in the text says nothing.
      const visited = root.contains(element) && !element.closest('.contents') ? element : undefined;
      if (!visited && !this.visited) return;
      [this.visited, this.#movedAt] = [visited, now];
      onmove();
    };
    for (const type of POINTER_INPUTS) addEventListener(type, onInput, options);
    addEventListener('keydown', (event) => mayScroll(event) && onInput(), options);
    for (const type of ['blur', 'popstate']) addEventListener(type, this.end);
    addEventListener(
      'focusin',
      ({ target }) => {
        // The figure itself gets the focus when a clicked control disappears.
        if (target instanceof Element && !target.matches('.figure')) onMove(target);
      },
      options,
    );
    document.addEventListener('selectionchange', () => {
      const selection = getSelection();
      // A reader who selects or finds words has not moved a caret.
      if (selection?.isCollapsed) onMove(selection.focusNode);
    });
    document.addEventListener('scroll', () => {
      if (performance.now() - this.#movedAt > MOVE_SCROLL_MS) this.end();
    });
  }

  readonly end = (): void => {
    this.visited = undefined;
  };
}
