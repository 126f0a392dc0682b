import { tick } from 'svelte';
import { coverPage } from './cover-page.ts';

/** Expanded state of a figure, which fills the screen, or else the window. */
export class FullScreen {
  isActive = $state(false);
  readonly #getRoot: () => HTMLElement;
  readonly #onclose: () => void;
  #uncoverPage: (() => void) | undefined;

  constructor(getRoot: () => HTMLElement, onclose: () => void = () => {}) {
    this.#getRoot = getRoot;
    this.#onclose = onclose;
    $effect(() => {
      if (!this.isActive) return;
      // Loaded lazily, since few figures are expanded.
      const zooming = import('../embed/zoom.ts').then(({ fillScreen }) => fillScreen(getRoot()));
      // A simulator has entries of its own, and a frame shares its history with the page around it.
      const closing = new AbortController();
      if (getRoot().closest('.article') && window.parent === window) {
        void import('./close-on-back.ts').then(({ closeOnBack }) =>
          closeOnBack(this.toggle, closing.signal),
        );
      }
      return () => {
        closing.abort();
        void zooming.then((end) => end());
      };
    });
  }

  /** Expands the figure over the page, without the Fullscreen API. */
  fillWindow = (): void => {
    if (this.isActive) return;
    this.#uncoverPage = coverPage(this.#getRoot());
    this.isActive = true;
  };

  toggle = async (): Promise<void> => {
    const root = this.#getRoot();
    if (this.isActive) {
      this.#close();
      if (document.fullscreenElement === root) await document.exitFullscreen();
    } else {
      this.fillWindow();
      await root.requestFullscreen?.().catch(() => {});
    }
  };

  /** Listener for `fullscreenchange`, since the browser may end full screen by itself. */
  onchange = (): void => {
    if (this.isActive && document.fullscreenElement !== this.#getRoot()) this.#close();
  };

  #close(): void {
    this.isActive = false;
    this.#onclose();
    void tick().then(this.#uncoverPage);
  }
}
