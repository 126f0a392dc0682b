/** The pointers after the first of a piece's paragraph, which its figure shows in turn. */

/** About 240 words a minute. */
const WORD_MS = 250;
const LEAST_PAUSE_MS = 1500;
const LONGEST_PAUSE_MS = 4000;

/** A pointer's element, whose data has its scenario and the index of its frame. */
interface Pointer {
  readonly dataset: DOMStringMap;
}

interface Pause {
  readonly shown: HTMLElement;
  readonly next: HTMLElement;
  readonly timer: ReturnType<typeof setTimeout>;
}

/** Finds the first pointer after `shown` that moves forward in the same scenario. */
export function findNextPointer<Each extends Pointer>(
  pointers: readonly Each[],
  shown: Each,
): Each | undefined {
  const { scenario, index } = shown.dataset;
  return pointers
    .slice(pointers.indexOf(shown) + 1)
    .find(({ dataset }) => dataset.scenario === scenario && Number(dataset.index) > Number(index));
}

/** Returns the pause in which the reader gets through a text. */
export const getPauseMs = (text: string): number =>
  Math.min(LONGEST_PAUSE_MS, Math.max(LEAST_PAUSE_MS, WORD_MS * text.trim().split(/\s+/).length));

export class LaterPointers {
  readonly #show: (pointer: HTMLElement) => void;
  #pointers: readonly HTMLElement[] = [];
  /** Pointer to whose frame the figure is on its way. */
  #awaited: HTMLElement | undefined;
  #pause: Pause | undefined;

  constructor(show: (pointer: HTMLElement) => void) {
    this.#show = show;
  }

  start(passage: HTMLElement): void {
    const selector = `a[data-points="${passage.dataset.figure}"]`;
    this.#pointers = [...passage.querySelectorAll<HTMLElement>(selector)];
    this.#awaited = this.#pointers[0];
  }

  cancelPause(): void {
    clearTimeout(this.#pause?.timer);
    this.#pause?.next.classList.remove('upcoming');
    this.#pause = undefined;
  }

  stop(): void {
    this.cancelPause();
    this.#awaited = undefined;
  }

  /** The pause starts when the figure has arrived, so that a slow connection skips nothing. */
  onFrame(scenario: string, index: number): void {
    const shown = this.#awaited;
    if (shown?.dataset.scenario !== scenario || Number(shown.dataset.index) !== index) return;
    this.stop();
    const next = findNextPointer(this.#pointers, shown);
    if (!next) return;
    const words = new Range();
    // The reader starts with the paragraph, and not with its first pointer.
    words.setStartBefore(shown === this.#pointers[0] ? shown.closest('.passage')! : shown);
    words.setEndBefore(next);
    const pauseMs = getPauseMs(words.toString());
    this.#pause = { shown, next, timer: setTimeout(() => this.#goTo(next), pauseMs) };
    next.style.setProperty('--pause', `${pauseMs}ms`);
    next.classList.add('upcoming');
  }

  /** Ends the pause if the shown pointer has been scrolled above `edge`, where the text is hidden. */
  skipAbove(edge: number): void {
    if (this.#pause && this.#pause.shown.getBoundingClientRect().bottom < edge)
      this.#goTo(this.#pause.next);
  }

  #goTo(pointer: HTMLElement): void {
    this.cancelPause();
    this.#awaited = pointer;
    this.#show(pointer);
  }
}
